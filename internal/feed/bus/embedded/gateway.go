package embedded

import (
	"bufio"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
)

const (
	// infoPrefix is where the gateway receives the descriptions of consumers that it passes to users.
	infoPrefix = "_AMENDS_INFO."
	// listPage is the number of consumers in a response, which must fit into maxPayload.
	listPage = 64
)

// gateway passes readers' JetStream requests to the server, except those about another user's consumer.
type gateway struct {
	conn   *nats.Conn // in the global account; it ends with the server
	stream string
	of     *Server

	mu     sync.Mutex        // also held while a consumer is claimed
	owners map[string]string // by consumer: a cache of their metadata, for acknowledgements
}

func openGateway(s *Server, stream string) (*gateway, error) {
	conn, err := s.Connect(nats.ErrorHandler(func(_ *nats.Conn, _ *nats.Subscription, err error) {
		s.said.Warnf("requests of a consumer were dropped: %v", err)
	}))
	if err != nil {
		return nil, fmt.Errorf("connect the gateway: %w", err)
	}
	return &gateway{conn: conn, stream: stream, of: s, owners: map[string]string{}}, nil
}

// serve handles a user's requests, in the order in which they were sent.
func (g *gateway) serve(u user) error {
	from, info := fromPrefix+u.account+".", infoPrefix+u.account+"."
	_, errFrom := g.conn.Subscribe(from+">", func(m *nats.Msg) {
		g.handle(&request{u, strings.TrimPrefix(m.Subject, from), m.Reply, m.Data})
	})
	_, errInfo := g.conn.Subscribe(info+">", func(m *nats.Msg) {
		g.passInfo(&request{user: u, reply: strings.TrimPrefix(m.Subject, info)}, m.Data)
	})
	return errors.Join(errFrom, errInfo, g.conn.Flush())
}

// request is a message as its user published it, without headers: some make the server publish.
type request struct {
	user           user
	subject, reply string
	data           []byte
}

func (g *gateway) handle(r *request) {
	// about reports whether the subject names the stream after a prefix, and returns the next token.
	about := func(prefix string) (consumer string, ok bool) {
		rest, ok := strings.CutPrefix(r.subject+".", prefix+g.stream+".")
		consumer, _, _ = strings.Cut(rest, ".")
		return consumer, ok
	}
	const api = "$JS.API.CONSUMER."
	for _, route := range []struct {
		prefix string
		handle func(*gateway, *request, string)
	}{
		{ackPrefix(r.subject), (*gateway).acknowledge},
		{api + "MSG.NEXT.", (*gateway).pull},
		{api + "CREATE.", (*gateway).create},
		{api + "DURABLE.CREATE.", (*gateway).create},
		{api + "INFO.", (*gateway).info},
		{api + "DELETE.", (*gateway).delete},
		{api + "LIST.", (*gateway).list},
		{api + "NAMES.", (*gateway).list},
	} {
		if consumer, ok := about(route.prefix); ok {
			route.handle(g, r, consumer)
			return
		}
	}
	switch {
	case !slices.ContainsFunc(streamRequests(g.stream), func(allowed string) bool { return server.SubjectsCollide(allowed, r.subject) }):
	case strings.HasPrefix(r.subject, "$JS.API.DIRECT."):
		g.forward(r)
	default:
		g.relay(r)
	}
}

// ackPrefix is what precedes the stream's name, if the subject is one of acknowledgements.
func ackPrefix(subject string) string {
	tokens := strings.SplitN(subject, ".", 5)
	switch {
	case len(tokens) < 5 || tokens[1] != "ACK" && tokens[1] != "FC":
		return "$JS.ACK."
	case tokens[2] == "_":
		return strings.TrimSuffix(subject, tokens[4])
	}
	return "$JS." + tokens[1] + "."
}

// forward sends a request on; the server responds to the user directly. If publishing fails, here
// and below, the user's request times out.
func (g *gateway) forward(r *request) {
	_ = g.conn.PublishMsg(&nats.Msg{Subject: r.subject, Reply: r.user.inbox(r.reply), Data: r.data})
}

// relay is forward for the management API, whose responses the server does not pass between accounts.
func (g *gateway) relay(r *request) {
	if m, err := g.conn.Request(r.subject, r.data, askPatience); err != nil {
		g.refuse(r, err)
	} else {
		g.respond(r, json.RawMessage(m.Data))
	}
}

func (g *gateway) respond(r *request, response any) {
	if data, err := json.Marshal(response); err == nil && r.reply != "" {
		_ = g.conn.Publish(r.user.inbox(r.reply), data)
	}
}

func (g *gateway) refuse(r *request, err error) {
	g.respond(r, server.ApiResponse{Error: apiError(err)})
}

func apiError(err error) *server.ApiError {
	if known, ok := errors.AsType[*server.ApiError](err); ok {
		return known
	}
	return &server.ApiError{Code: http.StatusServiceUnavailable, Description: err.Error()}
}

func (g *gateway) acknowledge(r *request, consumer string) {
	if g.use(r.user, consumer) == nil {
		g.forward(r)
	}
}

// pull asks the server and not the cache of owners, because the consumer may be gone.
func (g *gateway) pull(r *request, consumer string) {
	switch _, err := g.own(r.user, consumer); {
	case err == nil:
		g.forward(r)
	case apiError(err).Code == http.StatusForbidden:
		g.sendStatus(r, "409 "+apiError(err).Description)
	default:
		g.sendStatus(r, "503") // no responders, as for any missing consumer
	}
}

// sendStatus responds with a status line. nats.go cannot publish one, so it is written to a
// connection of its own.
func (g *gateway) sendStatus(r *request, status string) {
	if r.reply == "" {
		return
	}
	conn, err := g.of.server.InProcessConn()
	if err != nil {
		return
	}
	defer conn.Close()
	_ = conn.SetDeadline(time.Now().Add(askPatience))
	lines, header := bufio.NewScanner(conn), "NATS/1.0 "+status+"\r\n\r\n"
	lines.Scan() // the server's INFO
	_, _ = fmt.Fprintf(conn, "CONNECT {\"verbose\":false,\"headers\":true,\"auth_token\":%q}\r\nHPUB %s %d %[3]d\r\n%s\r\nPING\r\n", g.of.secret, r.user.inbox(r.reply), len(header), header)
	lines.Scan() // PONG: the message was delivered
}

func (g *gateway) delete(r *request, consumer string) {
	if _, err := g.own(r.user, consumer); err != nil {
		g.refuse(r, err)
		return
	}
	g.relay(r)
}

// info claims only push consumers, whose clients subscribe next. Looking at others changes nothing.
func (g *gateway) info(r *request, consumer string) {
	info, err := g.lookUp(r.user, consumer)
	if err == nil && info.Config.DeliverSubject != "" {
		info, err = g.own(r.user, consumer)
	}
	if err != nil {
		g.refuse(r, err)
		return
	}
	g.respond(r, server.JSApiConsumerInfoResponse{ApiResponse: server.ApiResponse{Type: server.JSApiConsumerInfoResponseType}, ConsumerInfo: asSeenBy(r.user, info)})
}

func (g *gateway) create(r *request, consumer string) {
	var create server.CreateConsumerRequest
	if err := json.Unmarshal(r.data, &create); err != nil {
		g.refuse(r, server.NewJSInvalidJSONError(err))
		return
	}
	// The server takes the name from the subject, and from the body only if the subject has none.
	if consumer = cmp.Or(consumer, create.Config.Name); consumer != "" {
		_, err := g.own(r.user, consumer)
		if err != nil && apiError(err).ErrCode != uint16(server.JSConsumerNotFoundErr) {
			g.refuse(r, err)
			return
		}
		// This fails if another user has just taken the name. It is idempotent only for durable consumers,
		// and after a restart of JetStream the server may process a request twice.
		if err != nil && create.Action == server.ActionCreateOrUpdate && create.Config.Durable != "" {
			create.Action = server.ActionCreate
		}
	}
	create.Config.Direct, create.Config.Sourcing = false, false // for servers: they change the name
	assign(&create.Config, r.user)
	if data, err := json.Marshal(create); err == nil {
		_ = g.conn.PublishRequest(r.subject, infoPrefix+r.user.account+"."+cmp.Or(r.reply, nowhere), data)
	}
}

// passInfo passes on the response to create, which may come long after the request.
func (g *gateway) passInfo(r *request, data []byte) {
	var response server.JSApiConsumerCreateResponse
	if err := json.Unmarshal(data, &response); err != nil {
		g.refuse(r, errors.New("JetStream is unavailable"))
		return
	}
	if info := response.ConsumerInfo; response.Error == nil && info != nil {
		g.mu.Lock()
		g.remember(info.Name, r.user)
		g.mu.Unlock()
		asSeenBy(r.user, info)
	}
	g.respond(r, response)
}

// list responds with the user's consumers and those without an owner.
func (g *gateway) list(r *request, _ string) {
	var asked server.JSApiConsumersRequest
	_ = json.Unmarshal(r.data, &asked) // the body is optional
	var visible []*server.ConsumerInfo
	for offset := 0; ; {
		var page server.JSApiConsumerListResponse
		if err := g.ask("LIST."+g.stream, server.ApiPagedRequest{Offset: offset}, &page, &page.ApiResponse); err != nil {
			g.refuse(r, err)
			return
		}
		for _, info := range page.Consumers {
			if owner := info.Config.Metadata[ownerKey]; owner == "" || owner == r.user.name {
				visible = append(visible, asSeenBy(r.user, info))
			}
		}
		if offset += len(page.Consumers); offset >= page.Total || len(page.Consumers) == 0 {
			break
		}
	}
	paged := server.ApiPaged{Total: len(visible), Offset: min(max(asked.Offset, 0), len(visible)), Limit: listPage}
	visible = append([]*server.ConsumerInfo{}, visible[paged.Offset:min(paged.Offset+listPage, len(visible))]...)
	if strings.HasPrefix(r.subject, "$JS.API.CONSUMER.LIST.") {
		g.respond(r, server.JSApiConsumerListResponse{ApiResponse: server.ApiResponse{Type: server.JSApiConsumerListResponseType}, ApiPaged: paged, Consumers: visible})
		return
	}
	names := make([]string, len(visible))
	for i, info := range visible {
		names[i] = info.Name
	}
	g.respond(r, server.JSApiConsumerNamesResponse{ApiResponse: server.ApiResponse{Type: server.JSApiConsumerNamesResponseType}, ApiPaged: paged, Consumers: names})
}
