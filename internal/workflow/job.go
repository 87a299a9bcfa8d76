package workflow

import (
	"cmp"
	"context"

	"github.com/amends-ledger/amends/domain"
)

type jobKey struct{}

// WithJob marks requests as those of a scheduled job, so that they are not recorded as the operator's.
func WithJob(ctx context.Context, name string) context.Context {
	return context.WithValue(ctx, jobKey{}, domain.PersonJob+name)
}

// LocalPerson is the domain.Meta.Person of a request that needs no token.
func LocalPerson(ctx context.Context) string {
	job, _ := ctx.Value(jobKey{}).(string)
	return cmp.Or(job, domain.PersonOperator)
}
