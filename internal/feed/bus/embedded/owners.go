package embedded

import (
	"encoding/json"
	"net/http"
	"strings"

	"github.com/nats-io/nats-server/v2/server"
)

const (
	// ownerKey names a consumer's user in its metadata, which the server stores with the consumer.
	// Consumers of earlier releases have none, and belong to the first user that uses them.
	ownerKey = "amends.owner"
	// maxRemembered bounds the cache of owners: ordered consumers take a new name at every reset.
	maxRemembered = 4096
)

// use reports why the user cannot acknowledge messages of a consumer. An entry of the cache may
// outlive its consumer, but whoever takes the name next replaces it.
func (g *gateway) use(u user, consumer string) error {
	g.mu.Lock()
	known := g.owners[consumer] == u.name
	g.mu.Unlock()
	if known {
		return nil
	}
	_, err := g.own(u, consumer)
	return err
}

// own returns a consumer of the user's, and claims it if it has no owner.
func (g *gateway) own(u user, consumer string) (*server.ConsumerInfo, error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	info, err := g.lookUp(u, consumer)
	if err != nil {
		return nil, err
	}
	if info.Config.Metadata[ownerKey] == "" {
		update := server.CreateConsumerRequest{Stream: g.stream, Config: *info.Config, Action: server.ActionUpdate}
		assign(&update.Config, u)
		var updated server.JSApiConsumerCreateResponse
		if err := g.ask("CREATE."+g.stream+"."+consumer, update, &updated, &updated.ApiResponse); err != nil {
			return nil, err
		}
		info = updated.ConsumerInfo
	}
	g.remember(consumer, u)
	return info, nil
}

// remember needs the lock.
func (g *gateway) remember(consumer string, u user) {
	if len(g.owners) >= maxRemembered {
		clear(g.owners)
	}
	g.owners[consumer] = u.name
}

// lookUp returns a consumer, unless it is another user's.
func (g *gateway) lookUp(u user, consumer string) (*server.ConsumerInfo, error) {
	if consumer == "" || strings.ContainsAny(consumer, ".*> \t\r\n") {
		return nil, server.NewJSConsumerBadDurableNameError()
	}
	var response server.JSApiConsumerInfoResponse
	if err := g.ask("INFO."+g.stream+"."+consumer, nil, &response, &response.ApiResponse); err != nil {
		return nil, err
	}
	if owner := response.Config.Metadata[ownerKey]; owner != "" && owner != u.name {
		return nil, &server.ApiError{
			Code: http.StatusForbidden, Description: "consumer " + consumer + " belongs to another user: choose another name, or use a token with its creator's role and subject",
		}
	}
	return response.ConsumerInfo, nil
}

// ask sends a request of the gateway's own to the consumer API. status is the part of response that has the error.
func (g *gateway) ask(subject string, request, response any, status *server.ApiResponse) (err error) {
	var body []byte
	if request != nil {
		if body, err = json.Marshal(request); err != nil {
			return err
		}
	}
	m, err := g.conn.Request("$JS.API.CONSUMER."+subject, body, askPatience)
	if err != nil {
		return err
	}
	if err := json.Unmarshal(m.Data, response); err != nil {
		return err
	}
	if status.Error != nil {
		return status.Error
	}
	return nil
}

// assign makes a consumer the user's, and confines its deliveries to the user's account.
func assign(c *server.ConsumerConfig, u user) {
	if c.Metadata == nil {
		c.Metadata = map[string]string{}
	}
	c.Metadata[ownerKey], c.DeliverSubject = u.name, u.inbox(c.DeliverSubject)
}

// asSeenBy gives a consumer the delivery subject that its user chose.
func asSeenBy(u user, info *server.ConsumerInfo) *server.ConsumerInfo {
	info.Config.DeliverSubject = strings.TrimPrefix(info.Config.DeliverSubject, toPrefix+u.account+".")
	return info
}
