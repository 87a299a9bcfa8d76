//go:build long

package main

import (
	"cmp"
	"image"
	"image/color"
	"slices"
)

// maxColours is what a numbered picture can have.
const maxColours = 256

// colours are those that a picture has most of, as far apart as makes a difference to the
// eye: pages have few, and between them the many shades of the edges of letters.
func colours(p image.Image) color.Palette {
	count := map[color.RGBA]int{}
	b := p.Bounds()
	for y := b.Min.Y; y < b.Max.Y; y++ {
		for x := b.Min.X; x < b.Max.X; x++ {
			r, g, bl, _ := p.At(x, y).RGBA()
			count[color.RGBA{uint8(r >> 8), uint8(g >> 8), uint8(bl >> 8), 255}]++
		}
	}
	all := make([]color.RGBA, 0, len(count))
	for c := range count {
		all = append(all, c)
	}
	slices.SortFunc(all, func(a, b color.RGBA) int {
		return cmp.Or(cmp.Compare(count[b], count[a]), cmp.Compare(a.R, b.R), cmp.Compare(a.G, b.G), cmp.Compare(a.B, b.B))
	})
	for near := 0; ; near++ {
		var out color.Palette
		for _, c := range all {
			if !slices.ContainsFunc(out, func(o color.Color) bool { return apart(o.(color.RGBA), c) <= near*near }) {
				out = append(out, c)
			}
			if len(out) > maxColours {
				break
			}
		}
		if len(out) <= maxColours {
			return out
		}
	}
}

func apart(a, b color.RGBA) int {
	r, g, bl := int(a.R)-int(b.R), int(a.G)-int(b.G), int(a.B)-int(b.B)
	return r*r + g*g + bl*bl
}
