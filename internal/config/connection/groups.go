package connection

import (
	"cmp"
	"path/filepath"
	"slices"
)

// Group is the kinds that serve one purpose.
type Group struct {
	Name    string // also that of its directory or file in the data directory
	Kinds   []Kind
	Several bool // a ledger can have several, each with a name
}

// The groups' names.
const (
	Rails   = "rails"
	SMS     = "sms"
	Notices = "notices"
	Claims  = "claims"
	Shops   = "shops"
	Backup  = "backup"
)

var claimKinds = []Kind{{
	Name: Claims, Short: "claim links",
	Settings: []Setting{
		{Name: "url", Meaning: "public base URL of the claim pages", Required: true, outgoing: true},
	},
}}

var bucketKinds = []Kind{{
	Name: "s3", Short: "an S3-compatible bucket for the continuous backup",
	Settings: []Setting{
		{Name: "provider", Meaning: "aliyun-s3 or tencent, whose endpoint follows from the region", Usual: true, outgoing: true},
		{Name: "bucket", Meaning: "the bucket's name", Required: true},
		{Name: "region", Meaning: "the bucket's region", Usual: true, outgoing: true}, // it is part of the host name
		{Name: "endpoint", Meaning: "the URL of any other provider; default: Amazon S3", Usual: true, outgoing: true},
		{Name: "key_id", Meaning: "access key ID", Required: true},
		{Name: "key_secret", Meaning: "secret access key", Required: true, Secret: true},
		{Name: "prefix", Meaning: "directory in the bucket"},
		{Name: "addressing", Meaning: "path or virtual"},
	},
}}

// Groups lists all groups, in the order in which a ledger is set up.
func Groups() []Group {
	return []Group{{Rails, Kinds, true}, {SMS, SenderKinds, false}, {Backup, bucketKinds, false}, {Notices, NoticeKinds, true}, {Claims, claimKinds, false}, {Shops, shopKinds, true}}
}

// GroupOf is the group of a kind; the zero value for an unknown one.
func GroupOf(kind string) Group {
	for _, g := range Groups() {
		if kindOf(g.Kinds, kind) != nil {
			return g
		}
	}
	return Group{}
}

// GroupNamed is the group with one of the names above.
func GroupNamed(name string) Group {
	return Groups()[slices.IndexFunc(Groups(), func(g Group) bool { return g.Name == name })]
}

// NameOf is the name that a connection of the group gets.
func (g Group) NameOf(kind, asked string) string {
	if g.Several {
		return cmp.Or(asked, kind)
	}
	return g.Name
}

// File is where a connection of the group is in a data directory.
func (g Group) File(home, name string) string {
	if g.Several {
		return filepath.Join(home, g.Name, name+suffix)
	}
	return filepath.Join(home, g.Name+suffix)
}

// Read reads the group's connections in a data directory.
func (g Group) Read(home string) ([]Connection, error) {
	switch g.Name {
	case Rails:
		return Read(filepath.Join(home, g.Name))
	case Shops:
		return ReadShops(filepath.Join(home, g.Name))
	case Notices:
		return ReadNotices(filepath.Join(home, g.Name))
	}
	c, err := readOne(g.File(home, ""), g.Name, g.Kinds)
	if c == nil {
		return nil, err
	}
	return []Connection{*c}, nil
}
