package kurrenttest

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"github.com/EventStore/EventStore-Client-Go/v4/protos/gossip"
	"github.com/EventStore/EventStore-Client-Go/v4/protos/serverfeatures"
	"github.com/EventStore/EventStore-Client-Go/v4/protos/shared"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
)

// GetSupportedMethods reports the server's version (ServerFeatures.cs).
func (n *Node) GetSupportedMethods(ctx context.Context, _ *shared.Empty) (*serverfeatures.SupportedMethods, error) {
	if err := n.awake(ctx); err != nil {
		return nil, err
	}
	n.fake.mu.Lock()
	defer n.fake.mu.Unlock()
	return &serverfeatures.SupportedMethods{
		EventStoreServerVersion: n.fake.version,
		Methods:                 []*serverfeatures.SupportedMethod{{ServiceName: "event_store.client.streams.streams", MethodName: "append"}},
	}, nil
}

// Read lists the servers of the cluster.
func (n *gossipNode) Read(ctx context.Context, _ *shared.Empty) (*gossip.ClusterInfo, error) {
	if err := n.awake(ctx); err != nil {
		return nil, err
	}
	info := &gossip.ClusterInfo{}
	for _, m := range n.fake.Nodes {
		state := gossip.MemberInfo_Follower
		if m.leads.Load() {
			state = gossip.MemberInfo_Leader
		}
		info.Members = append(info.Members, &gossip.MemberInfo{
			State: state, IsAlive: !m.Frozen.Load(), HttpEndPoint: &gossip.EndPoint{Address: "127.0.0.1", Port: uint32(m.port)},
		})
	}
	return info, nil
}

// gossipNode is a node under another name, since both services have a call Read.
type gossipNode struct {
	gossip.UnimplementedGossipServer
	*Node
}

// awake holds a call to a frozen server until the client gives up.
func (n *Node) awake(ctx context.Context) error {
	if !n.Frozen.Load() {
		return nil
	}
	<-ctx.Done()
	return ctx.Err()
}

// exception is an error whose reason is in the trailer (RpcExceptions.cs).
func exception(ctx context.Context, code codes.Code, message, name string, details ...string) error {
	_ = grpc.SetTrailer(ctx, metadata.Pairs(append([]string{"exception", name}, details...)...)) // fails only if the call has ended
	return status.Error(code, message)
}

func streamDeleted(ctx context.Context, stream string) error {
	return exception(ctx, codes.FailedPrecondition, "Event stream '"+stream+"' is deleted.", "stream-deleted", "stream-name", stream)
}

func header(ctx context.Context, key string) string {
	return strings.Join(metadata.ValueFromIncomingContext(ctx, key), "")
}

// authorize checks that the caller has a permission ($r, $w or $d) on a stream. Recorded: "wrong
// or no credentials", "a user outside $admins", "a stream that only $admins may write".
func (n *Node) authorize(ctx context.Context, stream, permission string) error {
	if err := n.awake(ctx); err != nil {
		return err
	}
	basic := func(user string) string {
		return "Basic " + base64.StdEncoding.EncodeToString([]byte(user+":"+Password))
	}
	allowed := false
	switch header(ctx, "authorization") {
	case "":
	case basic(User):
		allowed = true
	case basic(PlainUser):
		allowed = slices.ContainsFunc(n.fake.roles(stream, permission), func(role string) bool { return role == "$all" || role == PlainUser })
	default:
		return status.Error(codes.Unauthenticated, "Unauthenticated")
	}
	if !allowed || n.Denied.Load() {
		return exception(ctx, codes.PermissionDenied, "Access Denied", "access-denied")
	}
	return nil
}

// acl maps a permission to a role, or to a list of roles.
type acl map[string]json.RawMessage

// roles lists who has a permission, besides $admins: the stream's own ACL overrides the default
// in $settings, and metadata has permissions of its own, as in KurrentDB.
func (f *Fake) roles(stream, permission string) (roles []string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if original, ok := strings.CutPrefix(stream, "$$"); ok {
		stream, permission = original, "$m"+permission[1:]
	}
	granted := f.log.metadata(stream).ACL[permission]
	if granted == nil && !strings.HasPrefix(stream, "$") {
		var settings struct {
			ACL acl `json:"$userStreamAcl"`
		}
		_ = json.Unmarshal(f.log.latest("$settings"), &settings) // without settings, everybody may
		if granted = settings.ACL[permission]; granted == nil {
			return []string{"$all"}
		}
	}
	var one string
	if json.Unmarshal(granted, &one) == nil {
		return []string{one}
	}
	_ = json.Unmarshal(granted, &roles) // anything else grants nothing
	return roles
}

// requireLeader redirects a call that only the leader may answer. Recorded: "a follower".
func (n *Node) requireLeader(ctx context.Context) error {
	if header(ctx, "requires-leader") != "true" || n.leads.Load() {
		return nil
	}
	for _, m := range n.fake.Nodes {
		if m.leads.Load() {
			return exception(ctx, codes.NotFound, "Leader info available", "not-leader", "leader-endpoint-host", "127.0.0.1", "leader-endpoint-port", strconv.Itoa(m.port))
		}
	}
	return status.Error(codes.Unknown, "No leader info available in response") // RpcExceptions.cs
}
