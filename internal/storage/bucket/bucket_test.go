package bucket_test

import (
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/storage/bucket"
	"github.com/amends-ledger/amends/internal/storage/bucket/s3test"
)

func noEnv(string) string { return "" }

func open(t *testing.T, address string, env func(string) string) bucket.Bucket {
	t.Helper()
	b, err := bucket.Open(address, env)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func TestDirectory(t *testing.T) {
	dir := t.TempDir()
	testContract(t, func(prefix string) string { return filepath.Join(dir, prefix) })
}

func TestFakeS3(t *testing.T) {
	server := s3test.New(t)
	testContract(t, server.Address)
	testRefusals(t, server.Address)
	server.SetDown(true)
	if _, err := open(t, server.Address("a"), noEnv).Get(t.Context(), "x"); !errors.Is(err, bucket.ErrUnavailable) {
		t.Errorf("Get from a server that is down: %v", err)
	}
}

func TestRealS3(t *testing.T) {
	address := s3test.Real(t)
	testContract(t, address)
	testRefusals(t, address)
}

func testContract(t *testing.T, address func(prefix string) string) {
	ctx := t.Context()
	b, neighbour := open(t, address("店 a/b"), noEnv), open(t, address("店 a/bc"), noEnv)
	if _, err := b.Get(ctx, "d/0"); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("Get of a missing object: %v", err)
	}
	want := []bucket.Entry{{Name: "sub/"}}
	err := errors.Join(neighbour.Put(ctx, "d/other", []byte("x")), b.Put(ctx, "d/sub/1", []byte("x")), b.Put(ctx, "d/sub/2", []byte("x")), b.Put(ctx, "d/3", []byte("replaced")))
	for i := range 10 {
		err = errors.Join(err, b.Put(ctx, fmt.Sprint("d/", i), []byte(strings.Repeat("x", i+1))))
		want = slices.Insert(want, i, bucket.Entry{Name: fmt.Sprint(i), Size: int64(i + 1)})
	}
	if err = errors.Join(err, b.Delete(ctx, "d/0"), b.Delete(ctx, "d/0")); err != nil {
		t.Fatal(err)
	}
	got, err := b.List(ctx, "d/")
	slices.SortFunc(got, func(a, b bucket.Entry) int { return strings.Compare(a.Name, b.Name) })
	if diff := cmp.Diff(want[1:], got); err != nil || diff != "" {
		t.Errorf("List: %v (-want +got):\n%s", err, diff)
	}
	if content, err := b.Get(ctx, "d/3"); err != nil || string(content) != "xxxx" {
		t.Errorf("Get: %q, %v", content, err)
	}
	if got, err := b.List(ctx, "none/"); err != nil || len(got) > 0 {
		t.Errorf("List of a missing directory: %v, %v", got, err)
	}
}

func testRefusals(t *testing.T, address func(prefix string) string) {
	if _, err := open(t, strings.Replace(address("a"), "s3://", "s3://no-", 1), noEnv).Get(t.Context(), "x"); !errors.Is(err, bucket.ErrNoBucket) {
		t.Errorf("Get from a missing bucket: %v", err)
	}
	u, err := url.Parse(address("a"))
	if err != nil {
		t.Fatal(err)
	}
	env := map[string]string{"AWS_ENDPOINT_URL": u.Query().Get("endpoint"), "AWS_ACCESS_KEY_ID": "test-access-key", "AWS_SECRET_ACCESS_KEY": "test-secret-key"}
	put := func() error {
		return open(t, "s3://backups/a", func(name string) string { return env[name] }).Put(t.Context(), "x", []byte("x"))
	}
	if err := put(); err != nil {
		t.Errorf("Put with settings from the environment: %v", err)
	}
	env["AWS_SECRET_ACCESS_KEY"] = "wrong"
	if err := put(); !errors.Is(err, bucket.ErrDenied) {
		t.Errorf("Put with a wrong secret: %v", err)
	}
}

// Open makes no request, so none of these addresses is contacted.
func TestInvalidAddresses(t *testing.T) {
	for _, address := range []string{
		"gs://backups", "s3://", "s3://127.0.0.1:9000/backups", "s3://id:hunter2@backups", "s3://backups?secret=hunter2", "s3://backups?region=a&region=b",
		"s3://backups?addressing=dns", "s3://backups?endpoint=http://s3.example", "s3://backups?endpoint=https://s3.example/backups", "s3://backups?endpoint=https://id:hunter2@s3.example",
	} {
		if err := bucket.CheckAddress(address); err == nil || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("%s: %v", address, err)
		}
	}
	for _, options := range []string{"", "&credentials=" + filepath.Join(t.TempDir(), "missing")} {
		if _, err := bucket.Open("s3://backups?endpoint=https://s3.example"+options, noEnv); err == nil {
			t.Errorf("opened without credentials, with options %q", options)
		}
	}
}

// R2's limit: developers.cloudflare.com/r2/platform/limits. Amazon names the region in its redirect.
func TestProviderResponses(t *testing.T) {
	t.Parallel()
	var first atomic.Pointer[time.Time]
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		now := time.Now()
		first.CompareAndSwap(nil, &now)
		switch {
		case r.Method == http.MethodGet:
			w.Header().Set("x-amz-bucket-region", "eu-west-2")
			w.WriteHeader(http.StatusMovedPermanently)
		case now.Sub(*first.Load()) < time.Second:
			w.WriteHeader(http.StatusTooManyRequests)
		default:
			w.Header().Set("x-amz-version-id", "4_z27c88f1d")
		}
	}))
	defer server.Close()
	b := open(t, "s3://backups/a?endpoint="+server.URL, func(name string) string {
		return map[string]string{"AWS_ACCESS_KEY_ID": "id", "AWS_SECRET_ACCESS_KEY": "secret"}[name]
	})
	if err := b.Put(t.Context(), "head", []byte("x")); err != nil || !bucket.Versioned(b) {
		t.Errorf("a throttled write to a versioned bucket: %v, versioned %v", err, bucket.Versioned(b))
	}
	if _, err := b.Get(t.Context(), "head"); !errors.Is(err, bucket.ErrAddress) || !strings.Contains(err.Error(), "region=eu-west-2") {
		t.Errorf("in another region: %v", err)
	}
}

func TestEndpointErrorSuggestsAValidEndpoint(t *testing.T) {
	t.Parallel()
	err := bucket.CheckAddress("s3://backups?endpoint=s3.example")
	if err == nil {
		t.Fatal("an endpoint without a scheme is accepted")
	}
	_, example, found := strings.Cut(err.Error(), "such as ")
	if refusal := bucket.CheckAddress("s3://backups?endpoint=" + example); !found || refusal != nil {
		t.Errorf("following %q gives %v", err, refusal)
	}
}
