package logins

import (
	"context"
	"fmt"
	"iter"
	"net/http"
	"strconv"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/workflow"
)

// Logins and tokens are stored outside the log, so a change and its event cannot be written together.
// A grant is recorded before anybody can use it, and fails if the log does: see record. A revocation
// takes effect first, and stands if the log fails: see recordDone.

// latest is the revision from which a backward read starts at the end of a stream.
const latest = -1

// recordTimeout limits how long a completed change waits for the log.
const recordTimeout = 3 * time.Second

func accessChange(action domain.AccessAction, g users.Grant, login, id string) domain.RecordAccess {
	return domain.RecordAccess{Action: action, Role: g.Role, Merchant: g.Merchant, Account: g.Account, Login: login, ID: id}
}

// record appends changes to the log. Call it before a grant takes effect or its secret is returned.
func (s *Handlers) record(ctx context.Context, c *route.Call, changes ...domain.RecordAccess) error {
	for _, change := range changes {
		change.Interface = c.Interface
		r := c.Request(workflow.KeyOrNew(""), change)
		r.Merchant, r.Said, r.Again = "", nil, nil // those belong to the call's own command
		if _, err := workflow.Do(ctx, s.Ledger, r); err != nil {
			return fmt.Errorf("record access change: %w", err)
		}
	}
	return nil
}

// recordDone records changes that must not depend on the log. What it cannot record goes to the
// service log.
func (s *Handlers) recordDone(ctx context.Context, c *route.Call, changes ...domain.RecordAccess) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), recordTimeout)
	defer cancel()
	for _, change := range changes {
		if err := s.record(ctx, c, change); err != nil {
			s.Log.ErrorContext(ctx, "api: access change not recorded", "request_id", c.RequestID, "change", string(route.JSON(change)),
				"by", c.Principal.Actor().String(), "person", c.Principal.Person, "error", route.SafeDetail(err.Error()))
		}
	}
}

// AccessPage selects a page of access changes.
type AccessPage struct {
	Cursor string `query:"cursor" maxLength:"18" pattern:"^[0-9]*$" doc:"The next value of the previous page"`
	Limit  int    `query:"limit" minimum:"1" maximum:"200" default:"50"`
	Of     string `query:"of" enum:"logins,authority" default:"logins" doc:"authority lists the changes of agents, permissions, quotas, SMS exemptions and policies instead"`
}

func (s *Handlers) accessLogRoutes() {
	const path, about = "/v1/access-changes", "Changes of logins, roles, tokens and second factors, or of who may pay how much. Newest first."
	tags := []string{"users"}
	route.Add(s.router, huma.Operation{
		OperationID: "list-all-access-changes", Method: http.MethodGet, Path: path, Summary: "List all access changes", Description: about, Tags: tags,
	}, s.listAccessChanges)
	route.Add(s.router, huma.Operation{
		OperationID: "list-access-changes", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/access-changes", Summary: "List a merchant's access changes", Description: about, Tags: tags,
	}, func(ctx context.Context, c *route.Call, in *struct {
		route.OfMerchant
		AccessPage
	},
	) (*route.Body[types.AccessChanges], error) {
		return s.listAccessChanges(ctx, c, &in.AccessPage)
	})
	route.Add(s.router, huma.Operation{
		OperationID: "record-access-change", Method: http.MethodPost, Path: path, DefaultStatus: http.StatusNoContent, Tags: tags,
		Summary: "Record an access change made in the data directory", Description: "Used by amends token and amends totp, which change the stores themselves.",
	}, func(ctx context.Context, c *route.Call, in *struct{ Body types.AccessRecord }) (*struct{}, error) {
		b := in.Body
		change := accessChange(domain.AccessAction(b.Action), users.Grant{Role: domain.Role(b.Role), Merchant: b.Merchant, Account: b.Account}, "", b.ID)
		if err := s.record(ctx, c, change); err != nil {
			return nil, err
		}
		return nil, s.endLinks(ctx, []domain.RecordAccess{change})
	})
}

func (s *Handlers) listAccessChanges(ctx context.Context, c *route.Call, in *AccessPage) (*route.Body[types.AccessChanges], error) {
	if in.Of == "authority" {
		return s.listAuthorityChanges(ctx, c, in)
	}
	from := int64(latest)
	if in.Cursor != "" {
		from, _ = strconv.ParseInt(in.Cursor, 10, 64) // the pattern has checked it
	}
	out := types.AccessChanges{Changes: []types.AccessChange{}}
	for change, err := range s.accessChanges(ctx, from) {
		if err != nil {
			return nil, err
		}
		if c.Merchant != "" && change.Merchant != c.Merchant {
			continue
		}
		if len(out.Changes) == in.Limit {
			out.Next = strconv.FormatInt(change.Revision, 10)
			break
		}
		out.Changes = append(out.Changes, change)
	}
	return route.OK(out), nil
}

// accessChanges reads the log backwards from a revision. People make these changes, so there are too
// few to need a view.
func (s *Handlers) accessChanges(ctx context.Context, from int64) iter.Seq2[types.AccessChange, error] {
	return func(yield func(types.AccessChange, error) bool) {
		for rec, err := range s.Store.ReadStream(ctx, domain.AccessStream, from, eventstore.ReadOptions{Backwards: true}) {
			var event domain.Event
			var meta domain.Meta
			if err == nil {
				event, err = domain.Decode(rec.Type, rec.Version, rec.Data)
			}
			if err == nil {
				meta, _, err = domain.DecodeMeta(rec.Meta)
			}
			if err != nil {
				yield(types.AccessChange{}, err)
				return
			}
			e, ok := event.(domain.AccessChanged)
			if ok && !yield(types.AccessChange{
				AccessRecord: types.AccessRecord{Action: string(e.Action), Role: string(e.Role), Merchant: e.Merchant, Account: e.Account, ID: e.ID},
				Login:        e.Login, Revision: rec.Revision, At: rec.RecordedAt.UTC(), Interface: e.Interface,
				Actor: meta.Actor.String(), Via: meta.Via, Person: meta.Person, Credential: meta.Credential,
			}, nil) {
				return
			}
		}
	}
}
