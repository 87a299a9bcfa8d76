package connection

import (
	"context"
	"errors"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/network/callout"
)

func TestBucketEndpoints(t *testing.T) {
	// The stubs report where a connection would go. None is made, and no name is looked up.
	resolves := map[string]string{
		"shop-1.oss-cn-hangzhou-internal.aliyuncs.com:443":    "100.118.28.1",
		"shop-1.s3.oss-cn-hangzhou-internal.aliyuncs.com:443": "the S3 endpoint",
		"shop-1.cos.ap-guangzhou.myqcloud.com:443":            "169.254.0.47",
	}
	transport, resolver := http.DefaultTransport, net.DefaultResolver
	t.Cleanup(func() { http.DefaultTransport, net.DefaultResolver = transport, resolver })
	dial := func(_ context.Context, _, address string) (net.Conn, error) {
		return nil, errors.New("dialed " + resolves[address])
	}
	http.DefaultTransport, net.DefaultResolver = &http.Transport{DialContext: dial}, &net.Resolver{PreferGo: true, Dial: dial}
	private := httptest.NewServer(http.NotFoundHandler())
	defer private.Close()
	for _, c := range []struct{ provider, region, endpoint, want string }{
		{"aliyun", "oss-cn-hangzhou", "", "dialed 100.118.28.1"},
		{"aliyun-s3", "cn-hangzhou", "", "dialed the S3 endpoint"},
		{"tencent", "ap-guangzhou", "", "dialed 169.254.0.47"},
		{"", "", private.URL, callout.ErrPrivate.Error()},
		{"tencent", "ap-guangzhou", private.URL, "endpoint:"},
		{"tencent", "ap-x.example/", "", "region:"},
		{"aliyun", "", "", "region:"},
		{"other", "cn-hangzhou", "", "provider:"},
	} {
		b, err := (&Connection{Kind: "s3", Networks: publicNetwork, Settings: map[string]string{
			"provider": c.provider, "region": c.region, "endpoint": c.endpoint, "bucket": "shop-1", "key_id": "id", "key_secret": "secret",
		}}).OpenBucket()
		if err == nil {
			_, err = b.Get(t.Context(), "ledger")
		}
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%+v: %v", c, err)
		}
	}
}
