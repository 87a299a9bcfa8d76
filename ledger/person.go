package ledger

import "context"

type personKey struct{}

type person struct{ id, credential string }

// WithPerson sets Request.Person and Request.Credential for the methods that build their own
// requests: Resume, BookLostPayout, OpenUnassignedBreak and CloseUnassignedBreak.
func WithPerson(ctx context.Context, id, credential string) context.Context {
	return context.WithValue(ctx, personKey{}, person{id, credential})
}

func withPersonOf(ctx context.Context, r Request) Request {
	p, _ := ctx.Value(personKey{}).(person)
	r.Person, r.Credential = p.id, p.credential
	return r
}
