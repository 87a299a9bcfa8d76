package server

import (
	"context"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/internal/cluster/members"
)

// listedNodes is a board whose entries never change.
type listedNodes []members.Entry

func (l listedNodes) Renew(context.Context, members.Member) ([]members.Entry, error) {
	return slices.Clone(l), nil
}

func (listedNodes) Remove(context.Context, ...members.Entry) error { return nil }

func knock(d *door, path string) *httptest.ResponseRecorder {
	w := httptest.NewRecorder()
	d.ServeHTTP(w, httptest.NewRequest(http.MethodGet, path, nil))
	return w
}

func teapot(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusTeapot) }

func TestOnlyANodeWithPeersWaitsForTheBalancer(t *testing.T) {
	all := listedNodes{{Member: members.Member{ID: "a"}}, {Member: members.Member{ID: "b"}}}
	for count, want := range []time.Duration{0, 0, leaveNotice + unreadPoll} {
		synctest.Test(t, func(t *testing.T) {
			var nodes *members.Group
			if count > 0 {
				var err error
				nodes, err = members.Join(t.Context(), members.Options{Board: all[:count], Me: all[0].Member})
				if err != nil {
					t.Fatal(err)
				}
			}
			d, began, waited := newDoor(), time.Now(), make(chan time.Duration)
			d.open(http.HandlerFunc(teapot))
			listener := newIdleListener()
			go func() {
				d.leaveBalancer(t.Context(), nodes, listener)
				waited <- time.Since(began)
			}()
			synctest.Wait()
			if w := knock(d, "/readyz"); w.Code != http.StatusServiceUnavailable {
				t.Errorf("%d nodes: /readyz returns %d", count, w.Code)
			}
			if w := knock(d, "/v1/caller"); w.Code != http.StatusTeapot || w.Header().Get("Connection") != "close" {
				t.Errorf("%d nodes: a request gets %d %v", count, w.Code, w.Header())
			}
			if want > 0 {
				<-listener.open.Done()
				if after := time.Since(began); after != leaveNotice {
					t.Errorf("the port was closed after %v, want %v", after, leaveNotice)
				}
			}
			if got := <-waited; got != want {
				t.Errorf("%d nodes: waited %v, want %v", count, got, want)
			}
		})
	}
}

func TestAcceptedConnectionsMaySendTheirRequest(t *testing.T) {
	for sendsAfter, want := range map[time.Duration]time.Duration{2 * time.Second: 2 * time.Second, time.Hour: lastRequests} {
		synctest.Test(t, func(t *testing.T) {
			d, conn, began := newDoor(), new(net.TCPConn), time.Now()
			d.unread.track(conn, http.StateNew)
			time.AfterFunc(sendsAfter, func() { d.unread.track(conn, http.StateActive) })
			d.unread.wait()
			if waited := time.Since(began); waited < want || waited > want+2*unreadPoll {
				t.Errorf("waited %v for a request after %v, want %v", waited, sendsAfter, want)
			}
		})
	}
}
