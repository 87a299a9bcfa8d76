// Package level keeps older releases from writing to a ledger that has something they would
// ignore, and keeps such things out of a ledger while an older release still runs.
package level

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
)

//go:embed levels.txt
var table string

// declared has the level of each event type, field (TYPE.FIELD) and list item (TYPE.FIELD=ITEM).
var declared = sync.OnceValue(func() map[string]int {
	levels := map[string]int{}
	for line := range strings.Lines(table) {
		words := strings.Fields(line)
		if len(words) == 0 || words[0] == "#" {
			continue
		}
		level, err := strconv.Atoi(words[0])
		if err != nil {
			panic("amends: levels.txt: " + err.Error())
		}
		for _, name := range words[1:] {
			if strings.HasPrefix(name, ".") {
				name = words[1] + name
			}
			levels[name] = level
		}
	}
	return levels
})

// Need is the level that a release must have to honour some events.
type Need struct {
	Level   int
	Feature string // the event type or field that needs it
}

// Of returns the highest need of the events. What is not declared needs this release.
func Of(events []domain.Event) (n Need) {
	for _, e := range events {
		if _, copied := e.(domain.PolicyAdopted); !copied { // its keys counted when they were published
			n.add(domain.TypeName(e), domain.Level)
			n.walk(domain.TypeName(e), reflect.ValueOf(e))
		}
	}
	return n
}

func (n *Need) add(name string, undeclared int) {
	level, ok := declared()[name]
	if !ok {
		level = undeclared
	}
	if level > n.Level {
		*n = Need{level, name}
	}
}

func (n *Need) walk(path string, v reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer:
		n.walk(path, v.Elem())
	case reflect.Slice, reflect.Map:
		for _, item := range v.Seq2() {
			if item.Kind() == reflect.String {
				n.add(path+"="+item.String(), 0)
			}
			n.walk(path, item)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			if name, stored := fieldPath(path, v.Type().Field(i)); stored && !empty(v.Field(i)) {
				n.add(name, domain.Level)
				n.walk(name, v.Field(i))
			}
		}
	}
}

func empty(v reflect.Value) bool {
	return v.IsZero() || (v.Kind() == reflect.Slice || v.Kind() == reflect.Map) && v.Len() == 0
}

// fieldPath names a field as it is stored. An embedded struct has the path of its parent.
func fieldPath(parent string, f reflect.StructField) (path string, stored bool) {
	name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
	if name == "" {
		return parent, f.Anonymous
	}
	return parent + "." + name, name != "-"
}

// maxAttempts limits how often others may write to the platform's stream first.
const maxAttempts = 8

// Raise records that only this release and later ones may write, unless the log says so already.
// A ledger may have the store open: it reads the platform's stream again after a conflict, and
// its key index needs the entries that are returned.
func Raise(ctx context.Context, store eventstore.Store, now time.Time) (keys []keyindex.Entry, err error) {
	for range maxAttempts {
		keys, err = raise(ctx, store, now)
		if _, conflict := errors.AsType[*eventstore.Conflict](err); !conflict {
			break
		}
	}
	if err != nil {
		return nil, fmt.Errorf("raise the ledger's level: %w", err)
	}
	return keys, nil
}

func raise(ctx context.Context, store eventstore.Store, now time.Time) ([]keyindex.Entry, error) {
	event, head := domain.NewerReleaseRequired{Level: domain.Level}, int64(-1)
	for rec, err := range store.ReadStream(ctx, domain.PlatformStream, 0, eventstore.ReadOptions{}) {
		if err != nil {
			return nil, err
		}
		if head = rec.Revision; rec.Type != domain.TypeName(event) {
			continue
		}
		stored, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil || stored.(domain.NewerReleaseRequired).Level >= event.Level {
			return nil, err
		}
	}
	id := uuid.New()
	stored, err := domain.Encode(event, domain.Meta{Key: "level:" + id.String(), Actor: domain.Actor{Role: domain.RolePlatform}, EffectiveAt: now}, 0, 1)
	if err != nil {
		return nil, err
	}
	_, err = store.Append(ctx, eventstore.Write{Stream: domain.PlatformStream, Expect: eventstore.At(head), Events: []eventstore.Event{{
		ID: id, Type: stored.Type, Version: stored.Version, RecordedAt: now.UTC(), Data: stored.Data, Meta: stored.Meta,
	}}})
	if err != nil {
		return nil, err
	}
	return []keyindex.Entry{{ID: id, Revision: head + 1}}, nil
}
