package manual

import "strings"

// synonyms lead from what people type to what the manual says. Each line has the former, a colon, and the latter.
const synonyms = `
payment transfer compensation refund money request: payout, pay
send sent paid: pay
employee staff colleague clerk user someone somebody: agent
buyer client: customer
store merchant: shop
new create invite hire: add
delete wipe forget gdpr: erase, remove
fire fired quit left disable deactivate: remove
data information: person
undo void revoke stop: cancel
edit fix update: change, correct
update: upgrade
change increase higher decrease reduce: raise
cap budget allowance maximum limit: quota, limit
balance funds deposit recharge: wallet, top up
excel spreadsheet csv download: export
import: upload
bulk batch multiple: many
double duplicate: twice
bounced returned: came back
pending hanging delayed processing: stuck
declined denied: refused, reject
missing get got receive received come coming: receive, arrive
reached exceeded over hit: raise, refused
match mismatch discrepancy differ: difference
error mistake incorrect: wrong
history find search list: records
total totals spending statistics: report
down crash crashed outage broken: incident, crash
complaint complain case: dispute
text otp verification: sms, code
mobile cell: phone
login signin sign: log in
forgot lost: forgotten
2fa mfa authenticator: two factor
sso: single sign on
ssl tls certificate https: https, domain
setup: set up, install
docker: container
backup: back up
reconcile: reconciliation
alert email notify: notification
end: close
monthly: month
`

// wordsFor maps the stem of a typed word to the stems of the manual's words for it.
var wordsFor = func() map[string][]string {
	all := map[string][]string{}
	for line := range strings.Lines(synonyms) {
		typed, ours, _ := strings.Cut(strings.TrimSpace(line), ": ")
		for word := range strings.FieldsSeq(typed) {
			for other := range strings.SplitSeq(ours, ", ") {
				all[stem(word)] = append(all[stem(word)], stem(other))
			}
		}
	}
	return all
}()
