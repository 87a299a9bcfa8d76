// Package account is the folder of how customers' accounts and phone numbers are spelled and checked.
//
//   - mask shortens an account or a phone number to what may be shown.
//   - person says which spellings mean one person. Start there.
//   - checkdigit finds typing errors in card numbers and IBANs, and accountcheck accounts that cannot be a
//     customer's.
//   - accountkind has the kinds of account that a program's own rail adds.
//
// This folder is in the layer ground, and may import only other folders of the ground.
package account
