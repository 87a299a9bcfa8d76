package purchase

import (
	"context"
	"log/slog"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/privacy"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

// Registry is a Finder that also fetches and stores orders. Do not copy one that is in use.
type Registry struct {
	Finder
	Reader  workflow.Reader
	Vault   *vault.Vault
	Privacy *privacy.Service
	Clock   clock.Clock
	Log     *slog.Logger

	SourceOf func(merchant string) (Source, error)

	calls sourceCalls
}

// Caller is who supplies orders or refunds. The fields that [ledger.Request] has are as there.
type Caller struct {
	Merchant                string // "" for all merchants
	Actor                   domain.Actor
	Via, Person, Credential string
	RequestID               string
	IsProgram               bool // it is neither a person in the console nor the operator
	DryRun                  bool // PutAll stores nothing, and returns a preview

	inRequest bool // see orders.Origin
}

func (c Caller) request(key string, command domain.Command) ledger.Request {
	return ledger.Request{Merchant: c.Merchant, Key: key, Actor: c.Actor, Via: c.Via, Person: c.Person, Credential: c.Credential, Command: command}
}

// policy is nil unless the merchant is registered.
func (f Finder) policy(ctx context.Context, merchant string) (*domain.Policy, error) {
	if merchant == "" {
		return nil, nil
	}
	return workflow.Policy(ctx, f.Ledger, merchant)
}

// oneLine keeps a source's words from forging log lines.
func oneLine(err error) string { return strings.ReplaceAll(err.Error(), "\n", " ") }
