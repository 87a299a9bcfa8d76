package connection

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"regexp"
	"strings"

	"github.com/amends-ledger/amends/internal/storage/bucket"
)

// bucketEndpoints resolve to private addresses inside their clouds. They need no guard: the names
// are the providers' own, and TLS verifies them.
var bucketEndpoints = map[string]string{
	"aliyun-s3": "https://s3.oss-%s-internal.aliyuncs.com", // help.aliyun.com/en/oss/developer-reference/use-aws-sdks-to-access-oss
	// Saved connections keep this one: under another endpoint, their bucket would count as a new destination.
	"aliyun":  "https://oss-%s-internal.aliyuncs.com",
	"tencent": "https://cos.%s.myqcloud.com",
}

var regionID = regexp.MustCompile(`^[a-z]{2}(-[a-z0-9]{1,16}){1,3}$`)

// OpenBucket opens the backup bucket without a request. The server's own AWS variables and files
// play no part.
func (c *Connection) OpenBucket() (bucket.Bucket, error) {
	_, v, err := c.values()
	if err != nil {
		return nil, err
	}
	guard, _ := c.guard() // values has checked it
	if provider := v["provider"]; provider != "" {
		v["region"] = strings.TrimPrefix(strings.ToLower(v["region"]), "oss-") // as Aliyun's console shows it
		switch {
		case bucketEndpoints[provider] == "":
			return nil, errors.New("provider: expected aliyun-s3 or tencent; for any other, enter only the endpoint")
		case v["endpoint"] != "":
			return nil, errors.New("endpoint: leave it empty, because it follows from the provider and region")
		case !regionID.MatchString(v["region"]):
			return nil, errors.New("region: expected its ID, such as cn-hangzhou or ap-guangzhou")
		}
		v["endpoint"], guard = fmt.Sprintf(bucketEndpoints[provider], v["region"]), nil
	}
	options := url.Values{}
	for _, name := range []string{"endpoint", "region", "addressing"} {
		if v[name] != "" {
			options.Set(name, v[name])
		}
	}
	address := url.URL{Scheme: "s3", Host: v["bucket"], Path: "/" + cmp.Or(v["prefix"], "amends"), RawQuery: options.Encode()}
	keys := map[string]string{"AWS_ACCESS_KEY_ID": v["key_id"], "AWS_SECRET_ACCESS_KEY": v["key_secret"]}
	return bucket.OpenGuarded(address.String(), func(name string) string { return keys[name] }, guard)
}
