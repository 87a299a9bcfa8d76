package pasted

import "strings"

// Token is the base64url or base32 token that text starts with. A chat often takes the punctuation
// or the Chinese words after a link for a part of it.
func Token(text string) string {
	const alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"
	text = Text(text)
	return strings.TrimSuffix(text, strings.TrimLeft(text, alphabet))
}
