package records

// labelColumn is CustomerLabel in SQL.
const labelColumn = "substr(customer, 4, 4) || '-' || substr(customer, 8, 4)"

// CustomerLabel shortens a pseudonym to a label such as 7K9M-4X1Q, by which people tell customers
// apart. Pseudonyms are random, so it says nothing about the person. It is "" for no customer.
func CustomerLabel(pseudonym string) string {
	n := len(pseudonym)
	if n == 0 {
		return ""
	}
	return pseudonym[min(3, n):min(7, n)] + "-" + pseudonym[min(7, n):min(11, n)]
}
