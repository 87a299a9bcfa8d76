package archive

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
)

// An encrypted chunk is the magic, a checksum, and the content under AES-256-GCM. Each chunk has a
// key of its own, derived from its hash, so a fixed nonce is safe and all nodes write the same bytes.
// The checksum lets Check work without the secret.
const (
	magic    = "\x00amends encrypted chunk 1\n"
	header   = len(magic) + sha256.Size
	overhead = header + 16 // the tag of GCM
)

// Store is an archive whose chunks are encrypted. It also reads the plain ones of earlier releases.
type Store struct {
	Dir
	secret []byte
}

// Encrypted returns the archive under a secret. Without one, chunks are stored as they are.
func (d Dir) Encrypted(secret []byte) Store { return Store{d, secret} }

// PutChunk durably stores a chunk and returns its hash. It repairs a corrupt copy.
func (s Store) PutChunk(content []byte) (string, error) {
	if len(s.secret) == 0 {
		return s.Dir.PutChunk(content)
	}
	hash := Hash(content)
	aead, err := s.cipher(hash)
	if err != nil {
		return "", err
	}
	encrypted := aead.Seal(nil, make([]byte, aead.NonceSize()), content, nil)
	stored := append(append([]byte(magic), checksum(hash, encrypted)...), encrypted...)
	writing.Lock()
	defer writing.Unlock()
	if known, err := os.ReadFile(s.path(hash)); err == nil && bytes.Equal(known, stored) {
		return hash, nil
	}
	return hash, s.write(hash, stored)
}

// Chunk returns a chunk, or fs.ErrNotExist.
func (s Store) Chunk(hash string) ([]byte, error) {
	content, encrypted, err := s.stored(hash)
	if err != nil || !encrypted {
		return content, err
	}
	aead, err := s.cipher(hash)
	if err != nil {
		return nil, err
	}
	if content, err = aead.Open(nil, make([]byte, aead.NonceSize()), content, nil); err != nil {
		return nil, fmt.Errorf("%s: cannot decrypt: wrong key", s.path(hash))
	}
	return content, nil
}

// Size is the size of a chunk's content in bytes, or fs.ErrNotExist.
func (s Store) Size(hash string) (int64, error) {
	size, err := s.Dir.Size(hash)
	if err != nil {
		return 0, err
	}
	encrypted, err := s.isEncrypted(hash)
	if encrypted {
		size -= int64(overhead)
	}
	return size, err
}

// EncryptAll encrypts the chunks that were stored as they are. It leaves corrupt ones for Check.
func (s Store) EncryptAll() error {
	names, err := s.names(chunkName)
	if err != nil || len(s.secret) == 0 {
		return err
	}
	for _, hash := range names {
		encrypted, err := s.isEncrypted(hash)
		var content []byte
		if err == nil && !encrypted {
			if content, err = s.Dir.Chunk(hash); err == nil {
				_, err = s.PutChunk(content)
			}
		}
		if err != nil && !errors.Is(err, ErrCorrupt) {
			return err
		}
	}
	return nil
}

// Check verifies a chunk, whether or not it is encrypted.
func (d Dir) Check(hash string) error {
	_, _, err := d.stored(hash)
	return err
}

// stored returns the verified content of a chunk, or its ciphertext.
func (d Dir) stored(hash string) (content []byte, encrypted bool, err error) {
	if !chunkName.MatchString(hash) {
		return nil, false, fs.ErrNotExist
	}
	content, err = os.ReadFile(d.path(hash))
	switch {
	case err != nil:
		return nil, false, err
	case len(content) >= overhead && bytes.HasPrefix(content, []byte(magic)) && bytes.Equal(content[len(magic):header], checksum(hash, content[header:])):
		return content[header:], true, nil
	case Hash(content) != hash:
		return nil, false, fmt.Errorf("%s: %w", d.path(hash), ErrCorrupt)
	}
	return content, false, nil
}

func (d Dir) isEncrypted(hash string) (bool, error) {
	f, err := os.Open(d.path(hash))
	if err != nil {
		return false, err
	}
	defer f.Close()
	start, err := io.ReadAll(io.LimitReader(f, int64(len(magic))))
	return string(start) == magic, err
}

func (d Dir) path(name string) string { return filepath.Join(string(d), name) }

func (s Store) cipher(hash string) (cipher.AEAD, error) {
	key, err := hkdf.Key(sha256.New, s.secret, nil, "amends/1 archive "+hash, 32)
	if err != nil {
		return nil, err
	}
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}
	return cipher.NewGCM(block)
}

func checksum(hash string, encrypted []byte) []byte {
	h := sha256.New()
	h.Write([]byte(hash))
	h.Write(encrypted)
	return h.Sum(nil)
}
