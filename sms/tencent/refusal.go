package tencent

import (
	"fmt"
	"strings"

	"github.com/amends-ledger/amends/internal/text/smscause"
	"github.com/amends-ledger/amends/sms"
)

// repeated is the code for a second message within 30 seconds, as after a lost response.
const repeated = "LimitExceeded.PhoneNumberThirtySecondLimit"

// causes explains definite refusals by the prefix of their code; the first match counts. The
// codes are those of tencentcloud-sdk-go, sms/v20210111/errors.go, and the API's common errors.
var causes = []struct {
	prefix string
	cause  smscause.Cause
}{
	{"LimitExceeded.PhoneNumber", smscause.PhoneLimit},
	{"LimitExceeded.DeliveryFrequencyLimit", smscause.PhoneLimit},
	{"LimitExceeded", smscause.AccountLimit},
	{"FailedOperation.InsufficientBalanceInSmsPackage", smscause.NoCredit},
	{"UnauthorizedOperation.SerivceSuspendDueToArrears", smscause.NoCredit}, // the provider's spelling
	{"UnauthorizedOperation.SdkAppIdIsDisabled", smscause.Account},
	{"UnauthorizedOperation.RequestIpNotInWhitelist", smscause.Address},
	{"IpNotInWhitelist", smscause.Address},
	{"IpInBlacklist", smscause.Address},
	{"AuthFailure.SignatureExpire", smscause.Clock},
	{"InternalError.RequestTimeException", smscause.Clock},
	{"AuthFailure", smscause.Credentials},
	{"UnauthorizedOperation", smscause.Credentials},
	{"InvalidParameterValue.SdkAppIdNotExist", smscause.Credentials},
	{"FailedOperation.SignatureIncorrectOrUnapproved", smscause.Signature},
	{"FailedOperation.TemplateParamSetNotMatchApprovedTemplate", smscause.Variables},
	{"FailedOperation.Template", smscause.Template},
	{"InvalidParameterValue.TemplateParameter", smscause.Variables},
	{"InvalidParameterValue.ProhibitedUseUrlInTemplateParameter", smscause.Variables},
	{"FailedOperation.ContainSensitiveWord", smscause.Content},
	{"InvalidParameterValue.IncorrectPhoneNumber", smscause.Number},
	{"FailedOperation.PhoneNumberInBlacklist", smscause.Blocked},
	{"UnsupportedOperation.UnsuportedRegion", smscause.Region}, // the provider's spelling
	{"FailedOperation", smscause.Other},
	{"InvalidParameter", smscause.Other},
	{"MissingParameter", smscause.Other},
	{"UnsupportedOperation", smscause.Other},
}

// refused is the error for a code other than Ok.
func refused(code string) error {
	code = sms.ProviderCode(code)
	if code == repeated {
		return fmt.Errorf("%s: %w", code, sms.ErrSoon)
	}
	for _, c := range causes {
		if strings.HasPrefix(code, c.prefix) {
			return c.cause.Err(code, sms.ErrRejected)
		}
	}
	return fmt.Errorf("the provider returned %s", code)
}
