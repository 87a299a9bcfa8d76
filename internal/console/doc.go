// Package console is the ledger's web pages, for people who pay customers, decide about it
// and keep the books. Everything on them is an answer of the API, asked for in process with
// the token of whoever is logged in: permissions, rules, limits and idempotency are the
// API's, and there is no query and no rule here. What a page needs and no operation says
// becomes an operation.
//
// # A new page
//
// A page NAME is a variable of type page in NAME.go, a template in templates/NAME.html, its
// words in internal/text/texts, and a line in table (pages.go). menu.go lists it. The table makes the
// access check, the links in remedies, and the tests that try every page as every role, in
// every language, on a phone and on a desk.
//
//	var walletPage = page{
//		name: "wallet", path: "/wallet", needs: []string{"get-wallet"},
//		does: map[string]string{"wallet show": "/wallet"}, // the command line's place
//		get: func(v *visit) (any, error) {
//			wallet, err := v.merchant.Wallet(v.Context())
//			return &walletView{Wallet: wallet}, err
//		},
//	}
//
// get answers with a view: a struct of what the template shows, and nothing else. post
// answers with visit.goTo(address), so that a reload repeats nothing. With an
// error alone another page tells it. With a view and an error the page is shown, and above
// it what is wrong: for a refusal every rule that failed, and what to try. So after a
// command that was refused return the view, and the error as it came.
// A mistake that no operation needs to be asked about is visit.wrongField(field, text), or
// visit.wrong(text) if it is about no single field. Such an error, and one of the API that
// names a field of the form, is shown beside that field. After visit.goTo the next page says
// that the form was saved, with the message saved.PAGE.ACTION if there is one. A confirmation,
// and an error on the way to a payout, reach the browser by a redirect too: see keptStep.
//
//   - visit.merchant and visit.api are the API as this person, visit.can(operation) tells
//     whether a button makes sense, visit.about is what get-merchant says.
//   - For a shop's owner who is also the administrator, they use whichever role an operation
//     needs. With several merchants, links and redirects get the page's merchant by themselves.
//   - visit.newForm and visit.key make a form do its work once. The template has
//     {{template "form" .Form}} in it, the command the option v.key("").
//   - visit.at is a time on the merchant's clock.
//
// # A new form
//
// TestForms finds every form and holds it to these rules:
//
//   - Each button is named "do", and its value is in the page's actions. Any other value
//     never reaches post.
//   - A form with a one-line field and several actions has {{template "no-default"}}
//     before its first button, so that Enter chooses none.
//   - An action that cannot be undone calls visit.confirm right before its command.
//     A dispute's answer does so only if it moves money.
//   - A form with fields has {{template "form" .Form.Named "NAME"}}. It then gets its
//     values back after an error, except passwords and one-time codes.
//   - A limit of 0 is rejected. An empty field is labelled as "no limit".
//
// # A form that edits stored values
//
// Such a form saves only what was edited, because its page may have been open while somebody else
// changed or stopped something. It has {{template "edit-form" .Form.Named "NAME"}} in place of "form",
// and post reads its fields from visit.edit:
//
//	e, err := v.edit()            // renders the page again, as it is now
//	upTo := e.form.text("upto")   // as typed if the person changed it, and otherwise as it is now
//	err = e.saved(answer.Replayed, err)
//
// A control that shows a suggestion instead of a stored value has the attribute data-suggested, and is
// saved as it was sent. Where one field holds several settings, post refuses it if edit.overtaken.
// TestFormsSaveOnlyWhatWasEdited needs a row for each such form, and fails for any other form with a
// value filled in, unless it lists that form as editing nothing.
//
// # Templates
//
// A template defines "content", whose dot is the view; the shell adds the heading and the
// menu. These functions are for all: t "text" "place" value …, label "kind" code and head
// "listing" key (the words of package explain: use them for states, reasons, roles and
// columns), reason code label (the policy's label), money, field, icon, asset, seg (a part of
// an address). And the parts of templates/parts*.html, such as:
//
//	{{template "form" .Form}}                        hidden fields of every form that is posted
//	{{template "field" (field "name" (t "label") .Value "help" (t "…") "required" true)}}
//	{{template "state" .Status}}                     badge of a payout's state
//	{{template "time" .PaidAt}}                      a *moment of visit.at
//	{{template "empty" (t "…")}}                     nothing there, and what to do about it
//	{{template "pager" .Pager}}                      a *pager of newPager
//	{{template "tablehead" .Head}}                   count, sums and export: a *tableHead
//	{{template "copy" .Number}}                      a button that copies a string
//	{{template "steps" .Try}}                        words with links in them
//
// Styles are by element and a few classes: card, facts and figures (a dl of dt and dd in
// divs), line (controls in a row), buttons, main (the one button that matters), badge. A
// table of class rows becomes cards on a phone: each td has a data-label, the first cell is
// a th, amounts have the class amount.
//
// A part with an id and data-live is replaced by itself when something of the merchant
// changes; if data-live has a value, only when that changes. The form with the focus keeps its
// entries. The script adds that, and no page needs it.
//
// Start with pages.go, the table of pages. The subpackage manual serves the manual, and aftersales is a sample
// help desk page with the pay panel.
//
// This folder is in the layer interfaces. It works through package client, so it may import neither
// internal/api nor the ledger and its stores.
package console
