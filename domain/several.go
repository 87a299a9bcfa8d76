package domain

// Structs that can be compared stay so: a member that was added later and holds several
// values is a pointer to them.

// Several is such a member; nil for none.
func Several[T any](all []T) *[]T {
	if len(all) == 0 {
		return nil
	}
	some := all // declared late, since it escapes to the heap
	return &some
}

// Each is what such a member holds.
func Each[T any](all *[]T) []T {
	if all == nil {
		return nil
	}
	return *all
}
