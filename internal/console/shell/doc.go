// Package shell has what every page of the console shares: sessions, forms, errors, the menu and the table of pages.
// A page shows answers of the API, asked for with the person's token. Permissions, rules and idempotency are the
// API's: what a page needs and no response says is added to the API.
//
// # A new page
//
// Add a row to page_table.go, and list it in Table, menu.go and help.go. The row makes the access check, the links
// in remedies, and the tests that open every page in every role and language.
//
//	WalletPage = Page{Name: "wallet", Path: "/wallet", Needs: []string{"get-wallet"}}
//
// In its screen's package, add a handler and list it in Screen:
//
//	var walletHandler = shell.Handler{
//		Of: &shell.WalletPage,
//		Get: func(v *shell.Visit) (any, error) {
//			wallet, err := v.Merchant.Wallet(v.Context())
//			return &wallet, err
//		},
//	}
//
// Write templates/wallet.html there, and its messages, such as wallet.title, in internal/text/texts:
//
//	{{define "content"}}<p>{{money .Available}}</p>{{end}}
//
// The head of this package's templates/parts.html lists what a template can use. Visit.Merchant and Visit.API are the
// API as the person, in whichever role an operation needs, and Visit.Can says whether to show a button. Links get
// the page's merchant by themselves.
//
// # A new form
//
// Post ends with Visit.GoTo, so that a reload repeats nothing. The next page then shows saved.PAGE.ACTION, if there is
// such a message. After a refusal, return the view and the error as it came. Visit.WrongField and Visit.Wrong report
// what no operation needs to be asked about. TestForms finds every form, and holds it to these rules:
//
//   - Each button is named "do", and its value is in Handler.Actions. Any other value never reaches Post.
//   - A form has {{template "form" .Form.Named "NAME"}}, of Visit.NewForm, and its command the option Visit.Key.
//     So it acts once, and gets its values back after an error, except passwords and one-time codes.
//   - A form with a one-line field and several actions has {{template "no-default"}} before its first button.
//   - An action that cannot be undone calls Visit.Confirm right before its command. A dispute's answer does so
//     only if it moves money.
//   - A limit of 0 is rejected. An empty field is labelled as "no limit".
//
// A form that edits stored values saves only what was edited, since somebody else may have changed the rest. It has
// "edit-form" in place of "form", and a row in TestFormsSaveOnlyWhatWasEdited. Post reads it like this:
//
//	e, err := v.Edit()           // renders the page again, as it is now
//	upTo := e.Form.Text("upto")  // as typed if the person changed it, and otherwise as it is now
//	err = e.Saved(answer.Replayed, err)
//
// A control with the attribute data-suggested is saved as it was sent. Where one field holds several settings, Post
// refuses it if Edit.Overtaken.
package shell
