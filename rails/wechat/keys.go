package wechat

import (
	"context"
	"crypto/rsa"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/wechatpay-apiv3/wechatpay-go/core"
	"github.com/wechatpay-apiv3/wechatpay-go/core/auth"
	"github.com/wechatpay-apiv3/wechatpay-go/core/auth/verifiers"
	"github.com/wechatpay-apiv3/wechatpay-go/core/cipher"
	"github.com/wechatpay-apiv3/wechatpay-go/core/cipher/decryptors"
	"github.com/wechatpay-apiv3/wechatpay-go/core/cipher/encryptors"
	"github.com/wechatpay-apiv3/wechatpay-go/core/option"
	"github.com/wechatpay-apiv3/wechatpay-go/utils"

	"github.com/amends-ledger/amends/internal/text/pasted"
)

// keys are the merchant's and WeChat's. As long as platform certificates are in use they are
// fetched when a serial number comes that is not known, or the newest has expired. The library
// has a fetcher too: it runs for ever, and calls one address whatever the settings say.
type keys struct {
	o       *Options
	own     *rsa.PrivateKey
	public  *rsa.PublicKey // WeChat's; nil: certificates alone
	fetcher *core.Client   // checks no signature: certificates prove themselves by the APIv3 key

	mu      sync.Mutex
	certs   *core.CertificateMap
	fetched time.Time
}

// publicKeys begins the id of each public key of WeChat's. A certificate has a serial number.
const publicKeys = "PUB_KEY_ID_"

// pause is how long certificates that were just fetched are all that there are: WeChat
// publishes a new one days before it signs with it.
const pause = 10 * time.Second

// copyAPIKey is the advice wherever that key is wrong. WeChat's console can only replace it, and the
// checkout decrypts its callbacks with it.
const copyAPIKey = "Copy the APIv3 key from your shop's checkout, and never reset it"

func newKeys(o *Options) (*keys, error) {
	k := &keys{o: o, certs: core.NewCertificateMap(nil)}
	var err error
	text, kind := pasted.PEM(o.Key)
	if k.own, err = utils.LoadPrivateKey(text); err != nil {
		return nil, errors.New("the merchant's private key is not a PKCS #8 PEM file (apiclient_key.pem): " + instead("PRIVATE KEY", kind))
	}
	const together = "WeChat's public key and its ID must be set together"
	needsAPIKey := o.PublicKey == "" || o.Notify != ""
	switch {
	case o.PublicKeyID == "" && o.PublicKey != "":
		return nil, errors.New("public_key_id: " + together)
	case o.PublicKeyID != "" && o.PublicKey == "":
		return nil, errors.New("public_key: " + together)
	case o.APIKey == "" && needsAPIKey:
		return nil, errors.New("api_key: the APIv3 key is needed with notify, or without WeChat's public key. " + copyAPIKey)
	case o.APIKey != "" && len(o.APIKey) != 32:
		return nil, fmt.Errorf("api_key: the APIv3 key must have 32 characters, not %d. %s", len(o.APIKey), copyAPIKey)
	}
	if o.PublicKey != "" {
		text, kind := pasted.PEM(o.PublicKey)
		if k.public, err = utils.LoadPublicKey(text); err != nil {
			return nil, errors.New("WeChat's public key is not a PEM file (pub_key.pem): " + instead("PUBLIC KEY", kind))
		}
		if !strings.HasPrefix(o.PublicKeyID, publicKeys) { // it is compared with what answers name
			return nil, errors.New("the ID of WeChat's public key must include the prefix " + publicKeys)
		}
	}
	k.fetcher, err = core.NewClient(context.Background(), k.identity(), option.WithoutValidator(), option.WithHTTPClient(o.Client))
	return k, err
}

func (k *keys) identity() core.ClientOption {
	return option.WithMerchantCredential(k.o.Merchant, k.o.Serial, k.own)
}

// verifier knows WeChat by its public key, and by its certificates.
func (k *keys) verifier() auth.Verifier {
	if k.public != nil {
		return verifiers.NewSHA256WithRSACombinedVerifier(k, k.o.PublicKeyID, *k.public)
	}
	return verifiers.NewSHA256WithRSAVerifier(k)
}

func (k *keys) client() (*core.Client, error) {
	var encryptor cipher.Encryptor = encryptors.NewWechatPayEncryptor(k)
	if k.public != nil {
		encryptor = encryptors.NewWechatPayPubKeyEncryptor(k.o.PublicKeyID, *k.public)
	}
	return core.NewClient(context.Background(), k.identity(), option.WithVerifier(k.verifier()),
		option.WithWechatPayCipher(encryptor, decryptors.NewWechatPayDecryptor(k.own)), option.WithHTTPClient(k.o.Client))
}

// Get implements core.CertificateGetter.
func (k *keys) Get(ctx context.Context, serial string) (*x509.Certificate, bool) {
	k.mu.Lock()
	defer k.mu.Unlock()
	cert, ok := k.certs.Get(ctx, serial)
	if !ok && k.fetch(ctx) {
		cert, ok = k.certs.Get(ctx, serial)
	}
	return cert, ok && !utils.IsCertificateExpired(*cert, time.Now())
}

// GetAll implements core.CertificateGetter.
func (k *keys) GetAll(ctx context.Context) map[string]*x509.Certificate {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.certs.GetAll(ctx)
}

// GetNewestSerial implements core.CertificateGetter.
func (k *keys) GetNewestSerial(ctx context.Context) string {
	k.mu.Lock()
	defer k.mu.Unlock()
	// A process that verified no response during a changeover has never seen the new serial number.
	newest, ok := k.certs.Get(ctx, k.certs.GetNewestSerial(ctx))
	if !ok || utils.IsCertificateExpired(*newest, time.Now()) {
		k.fetch(ctx)
	}
	return k.certs.GetNewestSerial(ctx)
}

// fetch gets WeChat's certificates, if that was not done just now. k.mu is held: who else
// needs one waits for the same answer.
func (k *keys) fetch(ctx context.Context) bool {
	if k.o.APIKey == "" || time.Since(k.fetched) < pause {
		return false
	}
	k.fetched = time.Now()
	const path = "/v3/certificates"
	answer, err := k.fetcher.Request(ctx, http.MethodGet, k.o.Address+path, nil, nil, nil, "application/json")
	if answer != nil && answer.Response != nil {
		defer answer.Response.Body.Close()
	}
	if err != nil {
		k.o.logError(ctx, http.MethodGet, path, answer, err)
		if ctx.Err() != nil { // who gave up is no reason for others to wait
			k.fetched = time.Time{}
		}
		return false
	}
	var got struct {
		Data []struct {
			Serial  string `json:"serial_no"`
			Encrypt struct {
				Nonce string `json:"nonce"`
				Data  string `json:"associated_data"`
				Text  string `json:"ciphertext"`
			} `json:"encrypt_certificate"`
		} `json:"data"`
	}
	if err := core.UnMarshalResponse(answer.Response, &got); err != nil {
		k.o.logFailure(ctx, http.MethodGet, path, answer, "", errMalformed.Error())
		return false
	}
	all := map[string]*x509.Certificate{}
	for _, c := range got.Data {
		text, err := utils.DecryptAES256GCM(k.o.APIKey, c.Encrypt.Data, c.Encrypt.Nonce, c.Encrypt.Text)
		if err != nil {
			k.o.logFailure(ctx, http.MethodGet, path, answer, "", "the certificates were encrypted with a different APIv3 key")
			return false
		}
		cert, err := utils.LoadCertificate(text)
		if err != nil {
			k.o.logFailure(ctx, http.MethodGet, path, answer, "", "a platform certificate is invalid")
			return false
		}
		all[c.Serial] = cert
	}
	k.certs.Reset(all)
	return len(all) > 0
}
