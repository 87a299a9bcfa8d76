package orders

import (
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/storage/lite"
	"github.com/amends-ledger/amends/internal/storage/rowlog"
)

const (
	fullOrder = `{"id":"full","state":"已完成","customer":"cu_a","payee":"pa_a","total":{"amount":"3.00","currency":"CNY"},` +
		`"refunded":{"amount":"1.00","currency":"CNY"},"placed_at":"2026-01-01T00:00:00.123456789+08:00","completed_at":"2026-01-02T00:00:00Z",` +
		`"version":"7","changed_at":"2026-01-03T00:00:00Z","fetched_at":"2026-01-04T00:00:00Z","supplied":{"by":"owner/boss","upload":"u"},` +
		`"refund_rows":{"r":100},"item":"mug","platform":{"id":"full","total":{"amount":"4.00","currency":"CNY"}},` +
		`"numbers":{"other":["a"],"staff":["b"],"tracking":["c"]},"first_seen":"2026-01-05T00:00:00Z",` +
		`"digest":"d","uncorrected":{"state":"paid","parties":{"payee":"pa_b"}},"shipped":true,` +
		`"block":{"state":"paid","facts":["total"],"by_staff":true,"version":"8","changed_at":"2026-01-06T00:00:00Z","placeholder":true},` +
		`"customer_namespace":"taobao","reported":"2026-01-05T00:00:00Z",` +
		`"reports":{"stated":{"id":"full","total":{"amount":"5","currency":"JPY"},"ahead":{"total":4}},"state":"paid","refunded":{"amount":"1","currency":"JPY"}},"own_sale":true,"taken":true}`
	bareOrder = `{"id":"bare","total":{"amount":"5","currency":"JPY"}}`
)

func succeed(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// releasedFile creates the empty table of release 5d570760.
func releasedFile(t *testing.T) (string, *sql.DB) {
	path := filepath.Join(t.TempDir(), "orders.db")
	db, err := lite.OpenDB(path, lite.Create, "journal_mode(WAL)")
	succeed(t, err)
	t.Cleanup(func() { db.Close() })
	_, err = db.Exec(`CREATE TABLE orders (order_no TEXT NOT NULL, merchant TEXT NOT NULL, facts TEXT NOT NULL, sum INTEGER NOT NULL DEFAULT 0,
			PRIMARY KEY (order_no, merchant)) WITHOUT ROWID, STRICT;
		CREATE INDEX orders_by_time ON orders (merchant, json_extract(facts, '$.placed_at'));
		CREATE INDEX orders_by_customer ON orders (json_extract(facts, '$.customer'))`)
	succeed(t, err)
	return path, db
}

// addReleased adds an order with every fact, one without a checksum, and a damaged one.
func addReleased(t *testing.T, db *sql.DB) {
	_, err := db.Exec(`INSERT INTO orders VALUES ('full', 'm', ?1, ?2), ('bare', '', ?3, 0), ('bad', 'm', replace(?3, 'bare', 'bad'), 1)`,
		fullOrder, checksum("full", "m", fullOrder), bareOrder)
	succeed(t, err)
}

func checkReleased(t *testing.T, f *File) {
	t.Helper()
	defer f.Close()
	for no, want := range map[string]string{"full": fullOrder, "bare": bareOrder} {
		o, err := f.kept.order(t.Context(), "m", no)
		if got, _ := json.Marshal(o); err != nil || string(got) != want {
			t.Errorf("%s, %v; want %s", got, err, want)
		}
	}
	if o, err := f.Order(t.Context(), "m", "bad"); !errors.Is(err, errChecksum) {
		t.Errorf("the damaged order is %+v, %v", o, err)
	}
	if got := allPages(t, f, Query{Customers: []string{"cu_a"}}); len(got) != 1 {
		t.Errorf("the customer has %v", got)
	}
}

// A new fact needs a column, which the other tests check once fullOrder has it.
func TestFullOrderHasEveryFact(t *testing.T) {
	o, err := readRow("full", "m", fullOrder, 0)
	succeed(t, err)
	for _, field := range reflect.VisibleFields(reflect.TypeFor[record]()) {
		ofLookup := field.Name == "Source" || field.Name == "Supersedes" || field.Name == "Parts" // set for one decision, and never stored
		holder := o
		if field.Name == "Ahead" { // only a report has it
			holder = o.report()
		}
		if !ofLookup && reflect.ValueOf(*holder).FieldByIndex(field.Index).IsZero() {
			t.Errorf("%s is missing", field.Name)
		}
	}
}

func TestRowKeepsEachRareFactAlone(t *testing.T) {
	var facts map[string]json.RawMessage
	succeed(t, json.Unmarshal([]byte(fullOrder), &facts))
	for _, field := range reflect.VisibleFields(reflect.TypeFor[rareFacts]()) {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		want := fmt.Sprintf(`%s,%q:%s}`, strings.TrimSuffix(bareOrder, "}"), name, facts[name])
		o, err := readRow("bare", "m", want, 0)
		succeed(t, err)
		r, err := newRow("m", o)
		succeed(t, err)
		o, err = r.record()
		if got, _ := json.Marshal(o); err != nil || string(got) != want {
			t.Errorf("%s, %v; want %s", got, err, want)
		}
	}
}

// A crash leaves a prefix of the write-ahead log.
func TestMigrationSurvivesCrashes(t *testing.T) {
	path, db := releasedFile(t)
	addReleased(t, db)
	succeed(t, db.Close())
	before, err := os.ReadFile(path)
	succeed(t, err)
	f := openFile(t, path)
	wal, err := os.ReadFile(path + "-wal")
	if err != nil || len(wal) == 0 {
		t.Fatalf("the migration left no write-ahead log: %v", err)
	}
	checkPlans(t, f)
	checkReleased(t, f)
	for size := 0; size < len(wal); size += 4096 {
		crashed := filepath.Join(t.TempDir(), "orders.db")
		succeed(t, errors.Join(os.WriteFile(crashed, before, 0o600), os.WriteFile(crashed+"-wal", wal[:size], 0o600)))
		checkReleased(t, openFile(t, crashed))
	}
}

// A release's continuous backup restores, and the migration makes the backup start a new series.
func TestMigrationUnderRowLog(t *testing.T) {
	path, db := releasedFile(t)
	log, err := rowlog.Open(path, rowlog.Options{})
	succeed(t, err)
	defer log.Close()
	restoreAfter := func(change func()) (*File, rowlog.Cursor) {
		cursor, err := log.Start(t.Context())
		succeed(t, err)
		restored := filepath.Join(t.TempDir(), "orders.db")
		succeed(t, lite.Exec(t.Context(), path, `VACUUM INTO ?`, restored))
		change()
		batch, err := log.Read(t.Context(), cursor)
		succeed(t, err)
		replica, err := rowlog.OpenReplica(t.Context(), restored)
		succeed(t, err)
		succeed(t, errors.Join(replica.Apply(batch.Rows), replica.Close()))
		return openFile(t, restored), batch.Next
	}
	restored, cursor := restoreAfter(func() { addReleased(t, db) })
	checkReleased(t, restored)

	f := openFile(t, path)
	defer f.Close()
	if err := log.Verify(t.Context(), cursor); !errors.Is(err, rowlog.ErrReset) {
		t.Errorf("the old series goes on: %v", err)
	}
	restored, _ = restoreAfter(func() {
		_, err := f.Put(t.Context(), "m", facts("bad", 7))
		succeed(t, err)
	})
	defer restored.Close()
	if got := totals(t, restored, "bad", "m"); got[0] != 7 {
		t.Errorf("the order that was imported again has the total %v", got)
	}
}

func TestTakeOverOfEitherFormat(t *testing.T) {
	path, db := releasedFile(t)
	addReleased(t, db)
	succeed(t, db.Close())
	checkReleased(t, openShared(t, projtest.PostgresURL(t), path))
	checkReleased(t, openFile(t, path))
	checkReleased(t, openShared(t, projtest.PostgresURL(t), path))
}
