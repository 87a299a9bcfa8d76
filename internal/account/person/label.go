package person

// Label shortens a pseudonym to a label such as 7K9M-4X1Q, by which people tell customers
// apart. Pseudonyms are random, so it says nothing about the person. It is "" for no customer.
func Label(pseudonym string) string {
	n := len(pseudonym)
	if n == 0 {
		return ""
	}
	return pseudonym[min(3, n):min(7, n)] + "-" + pseudonym[min(7, n):min(11, n)]
}
