package embedded

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"sync"

	"github.com/nats-io/nats-server/v2/server"
)

// Permissions alone cannot keep users apart: consumer names and inboxes are chosen by clients, and
// the server publishes to any reply or delivery subject without checking them. So each user gets a
// NATS account, which is a subject space of its own. The streams stay in the global account.
//
// A reader's JetStream requests reach the gateway under fromPrefix and the account's name, and what is
// published under toPrefix and that name arrives in the reader's inboxes.
const (
	fromPrefix = "_AMENDS_FROM."
	toPrefix   = "_AMENDS_TO."
	// maxAccounts bounds the users that have connected since the start: the server cannot remove accounts.
	maxAccounts = 1024
)

// user is who a connection belongs to, and what it may do.
type user struct {
	name         string
	reads, works bool
	account      string // stable across restarts, because push consumers store it in their delivery subjects
}

func newUser(name string, reads, works bool) user {
	sum := sha256.Sum256(fmt.Appendf(nil, "%t %t %s", reads, works, name))
	return user{name: name, reads: reads, works: works, account: fmt.Sprintf("%x", sum[:16])}
}

// inbox is the subject in the global account that reaches a subject of the user's.
func (u user) inbox(subject string) string {
	if subject == "" {
		return ""
	}
	return toPrefix + u.account + "." + subject
}

// accounts creates an account when its user first connects.
type accounts struct {
	mu      sync.Mutex
	all     map[user]*server.Account
	gateway *gateway // nil until a reader connects
}

func (a *accounts) of(u user, s *Server, o *Options) (_ *server.Account, err error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if account := a.all[u]; account != nil {
		return account, nil
	}
	if len(a.all) >= maxAccounts {
		return nil, fmt.Errorf("%d different users have connected; restart the service to accept others", maxAccounts)
	}
	if u.reads && a.gateway == nil {
		if a.gateway, err = openGateway(s, o.Stream); err != nil {
			return nil, err
		}
	}
	global := s.server.GlobalAccount()
	account, err := s.server.RegisterAccount(u.account)
	if err != nil {
		return nil, err
	}
	// Without an import of this subject, a restart of JetStream would make the server answer all
	// of the account's requests with "JetStream not enabled".
	err = errors.Join(global.AddServiceExport(nowhere, nil), account.AddServiceImport(global, server.JSApiAccountInfo, nowhere))
	if u.works {
		err = errors.Join(err, importWork(account, global, o.Work))
	}
	if u.reads {
		err = errors.Join(err, importEvents(account, global, u), a.gateway.serve(u))
	}
	if err != nil {
		return nil, err
	}
	if a.all == nil {
		a.all = map[user]*server.Account{}
	}
	a.all[u] = account
	return account, nil
}

// importEvents connects a reader's account with the gateway and the live events.
func importEvents(account, global *server.Account, u user) error {
	err := errors.Join(
		account.AddStreamExport("$JS.>", []*server.Account{global}),
		global.AddStreamImport(account, "$JS.>", fromPrefix+u.account),
	)
	for _, subject := range eventSubjects {
		err = errors.Join(err, global.AddStreamExport(subject, nil), account.AddStreamImport(global, subject, ""))
	}
	return errors.Join(err,
		global.AddStreamExport(u.inbox(inboxes), []*server.Account{account}),
		account.AddMappedStreamImport(global, u.inbox(inboxes), inboxes),
	)
}

// importWork lets a worker send its requests. Workers share the consumers of their queue.
func importWork(account, global *server.Account, w Work) (err error) {
	for _, subject := range w.subjects() {
		responses := server.Singleton
		if subject == w.pull() {
			responses = server.Streamed
		}
		err = errors.Join(err, global.AddServiceExportWithResponse(subject, responses, nil), account.AddServiceImport(global, subject, subject))
	}
	return err
}

// subjects are those that a worker publishes to.
func (w Work) subjects() []string {
	return append(acknowledgements("ACK", w.Stream), "$JS.API.CONSUMER.INFO."+w.Stream+".*", w.pull(), w.Ask+">")
}

func (w Work) pull() string { return "$JS.API.CONSUMER.MSG.NEXT." + w.Stream + ".*" }

// acknowledgements are the subjects of kind ACK or FC (flow control) for a stream, in the server's
// two formats. The second has the JetStream domain, of which there is none, and a hash of the account.
func acknowledgements(kind, stream string) []string {
	return []string{"$JS." + kind + "." + stream + ".>", "$JS." + kind + "._.*." + stream + ".>"}
}
