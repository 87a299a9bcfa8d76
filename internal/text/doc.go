// Package text is the folder of what people read and type.
//
//   - texts has every message in English and Chinese: change wording and translations there. Start there.
//   - explain describes refusals and events, and railtext and smscause the errors of providers.
//   - redact removes personal data from a text, and oneline and pasted clean input.
//   - yamlnode reads hand-written YAML strictly, and qr draws QR codes.
//
// This folder is in the layer ground, and may import only other folders of the ground. The exception is
// explain, which may import domain.
package text
