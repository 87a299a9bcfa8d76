package bucket

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
	"github.com/minio/minio-go/v7/pkg/s3utils"

	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/internal/storage/namedfile"
)

// s3Address is a parsed s3:// address.
type s3Address struct {
	bucket, prefix  string // a prefix that is not empty ends in a slash
	endpoint        *url.URL
	region          string
	lookup          minio.BucketLookupType
	credentialsFile string
}

var (
	options = []string{"endpoint", "region", "credentials", "addressing"}
	lookups = map[string]minio.BucketLookupType{"": minio.BucketLookupAuto, "path": minio.BucketLookupPath, "virtual": minio.BucketLookupDNS}
)

// CheckAddress reports what is wrong with the form of an address.
func CheckAddress(address string) error {
	if !IsURL(address) {
		return nil
	}
	_, err := parseAddress(address, func(string) string { return "" })
	return err
}

// parseAddress never repeats the address in an error: it may contain a secret by mistake.
func parseAddress(address string, env func(string) string) (a s3Address, err error) {
	u, err := url.Parse(address)
	if err != nil || u.Scheme != "s3" || u.Fragment != "" {
		return a, errors.New("expected a directory or s3://BUCKET/PREFIX")
	}
	if u.User != nil {
		return a, errors.New("the address must not contain credentials; use ?credentials=FILE")
	}
	if s3utils.CheckValidBucketNameStrict(u.Host) != nil {
		return a, errors.New("invalid bucket name; name a server other than Amazon S3 with ?endpoint=https://HOST")
	}
	q, err := url.ParseQuery(u.RawQuery)
	for name, values := range q {
		if !slices.Contains(options, name) || len(values) > 1 {
			err = errors.ErrUnsupported
		}
	}
	if err != nil {
		return a, errors.New("unknown or repeated option; the options are " + strings.Join(options, ", "))
	}
	a = s3Address{
		bucket: u.Host, credentialsFile: q.Get("credentials"),
		region: cmp.Or(q.Get("region"), env("AWS_REGION"), env("AWS_DEFAULT_REGION"), "us-east-1"),
	}
	if prefix := strings.Trim(path.Clean("/"+u.Path), "/"); prefix != "" {
		a.prefix = prefix + "/"
	}
	var known bool
	if a.lookup, known = lookups[q.Get("addressing")]; !known {
		return a, errors.New("addressing must be path or virtual")
	}
	amazon := "https://s3." + a.region + ".amazonaws.com"
	if strings.HasPrefix(a.region, "cn-") {
		amazon += ".cn"
	}
	endpoint, err := callout.Address(cmp.Or(q.Get("endpoint"), env("AWS_ENDPOINT_URL_S3"), env("AWS_ENDPOINT_URL"), amazon))
	if err != nil {
		return a, fmt.Errorf("endpoint: %w", err)
	}
	if a.endpoint, err = url.Parse(endpoint); err != nil || a.endpoint.Path != "" {
		return a, errors.New("endpoint: expected https://HOST or https://HOST:PORT, without a path")
	}
	if a.lookup == minio.BucketLookupAuto && strings.HasSuffix(a.endpoint.Hostname(), ".myqcloud.com") {
		a.lookup = minio.BucketLookupDNS // Tencent COS forbids path style for new buckets
	}
	return a, nil
}

// credentials reads the named file, or else the environment. There is deliberately no fallback to
// an instance metadata service or to files in the home directory.
func (a s3Address) credentials(env func(string) string) (*credentials.Credentials, error) {
	if a.credentialsFile != "" {
		text, err := namedfile.Read(a.credentialsFile, namedfile.Small)
		if err != nil {
			return nil, fmt.Errorf("read credentials: %v", err) // not wrapped: fs.ErrNotExist means a missing object
		}
		values := map[string]string{}
		for line := range strings.Lines(string(text)) {
			name, value, found := strings.Cut(line, "=")
			if name = strings.ToUpper(strings.TrimSpace(name)); !found || !strings.HasPrefix(name, "AWS_") {
				continue
			}
			if _, repeated := values[name]; repeated {
				return nil, fmt.Errorf("%s sets %s twice; use a file with one profile", a.credentialsFile, name)
			}
			values[name] = strings.TrimSpace(value)
		}
		env = func(name string) string { return values[name] }
	}
	id, secret := env("AWS_ACCESS_KEY_ID"), env("AWS_SECRET_ACCESS_KEY")
	if id == "" || secret == "" {
		return nil, errors.New("no credentials: set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, in the environment or in the file named by ?credentials=FILE")
	}
	return credentials.NewStaticV4(id, secret, env("AWS_SESSION_TOKEN")), nil
}

// Address returns an address that opens b from any directory, whatever the environment's endpoint
// and region. It names the file of the credentials only if local is set.
func Address(b Bucket, local bool) string {
	s, ok := b.(*s3)
	if !ok {
		return absolute(b.String())
	}
	q := url.Values{"endpoint": {s.endpoint.String()}, "region": {s.region}}
	for name, lookup := range lookups {
		if name != "" && lookup == s.lookup {
			q.Set("addressing", name)
		}
	}
	if local && s.credentialsFile != "" {
		q.Set("credentials", absolute(s.credentialsFile))
	}
	return (&url.URL{Scheme: "s3", Host: s.bucket, Path: "/" + strings.TrimSuffix(s.prefix, "/"), RawQuery: q.Encode()}).String()
}

func absolute(name string) string {
	abs, _ := filepath.Abs(name) // "" without a working directory
	return cmp.Or(abs, name)
}

// Below returns the part of b in a directory, whose name ends in a slash.
func Below(b Bucket, dir string) Bucket {
	s, ok := b.(*s3)
	if !ok {
		return directory(filepath.Join(b.String(), dir))
	}
	below := &s3{s3Address: s.s3Address, client: s.client, transport: s.transport}
	below.prefix += dir
	return below
}
