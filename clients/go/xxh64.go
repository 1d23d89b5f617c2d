package paxledger

import (
	"encoding/binary"
	"math/bits"
)

const (
	prime1 uint64 = 0x9e3779b185ebca87
	prime2 uint64 = 0xc2b2ae3d27d4eb4f
	prime3 uint64 = 0x165667b19e3779f9
	prime4 uint64 = 0x85ebca77c2b2ae63
	prime5 uint64 = 0x27d4eb2f165667c5
)

func xxhRound(sum, lane uint64) uint64 { return bits.RotateLeft64(sum+lane*prime2, 31) * prime1 }

// xxh64 is XXH64 with the seed 0, by its specification. It is here so that the module has no dependencies.
func xxh64(data []byte) uint64 {
	hash, size := prime5, uint64(len(data))
	if len(data) >= 32 {
		first := prime1
		sums := [4]uint64{first + prime2, prime2, 0, -first}
		for ; len(data) >= 32; data = data[32:] {
			for i := range sums {
				sums[i] = xxhRound(sums[i], binary.LittleEndian.Uint64(data[8*i:]))
			}
		}
		hash = bits.RotateLeft64(sums[0], 1) + bits.RotateLeft64(sums[1], 7) + bits.RotateLeft64(sums[2], 12) + bits.RotateLeft64(sums[3], 18)
		for _, sum := range sums {
			hash = (hash^xxhRound(0, sum))*prime1 + prime4
		}
	}
	hash += size
	for ; len(data) >= 8; data = data[8:] {
		hash = bits.RotateLeft64(hash^xxhRound(0, binary.LittleEndian.Uint64(data)), 27)*prime1 + prime4
	}
	for ; len(data) >= 4; data = data[4:] {
		hash = bits.RotateLeft64(hash^uint64(binary.LittleEndian.Uint32(data))*prime1, 23)*prime2 + prime3
	}
	for _, b := range data {
		hash = bits.RotateLeft64(hash^uint64(b)*prime5, 11) * prime1
	}
	hash = (hash ^ hash>>33) * prime2
	hash = (hash ^ hash>>29) * prime3
	return hash ^ hash>>32
}
