package site

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"go/ast"
	"go/constant"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"strings"
)

// unusedData returns large tables that the linker keeps, although the app needs none of them. Overwriting them with
// zeros makes the download smaller.
func unusedData(root string) ([][]byte, error) {
	const encodings = "golang.org/x/text/encoding/"
	listing, err := runGo(root, "list", "-f", "{{.Dir}}", "github.com/decred/dcrd/dcrec/secp256k1/v4",
		encodings+"japanese", encodings+"korean", encodings+"simplifiedchinese", encodings+"traditionalchinese")
	if err != nil {
		return nil, err
	}
	dirs := strings.Split(listing, "\n")
	curve, err := readCurveTable(dirs[0])
	if err != nil {
		return nil, err
	}
	all := [][]byte{curve}
	for _, dir := range dirs[1:] {
		tables, err := readCharacterTables(dir)
		if err != nil {
			return nil, err
		}
		all = append(all, tables...)
	}
	return all, nil
}

// readCurveTable returns the precomputed table of secp256k1, which libp2p imports. With the tag "tinygo" that package
// computes without the table.
func readCurveTable(dir string) ([]byte, error) {
	source, err := os.ReadFile(filepath.Join(dir, "compressedbytepoints.go"))
	_, table, _ := bytes.Cut(source, []byte(`compressedBytePoints = "`))
	table, _, _ = bytes.Cut(table, []byte(`"`))
	return table, err
}

// minTableBytes leaves out tables that are so short that other data could equal them.
const minTableBytes = 1 << 10

// readCharacterTables returns the tables of an East Asian legacy encoding, as they are in memory. Only the reader of QR
// codes imports these encodings, and Coop's codes are in UTF-8. Without its table, a character is decoded as U+FFFD.
func readCharacterTables(dir string) (tables [][]byte, err error) {
	positions := token.NewFileSet()
	file, err := parser.ParseFile(positions, filepath.Join(dir, "tables.go"), nil, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	info := &types.Info{Types: map[ast.Expr]types.TypeAndValue{}}
	if _, err := new(types.Config).Check(dir, positions, []*ast.File{file}, info); err != nil {
		return nil, fmt.Errorf("reading the tables in %s: %w", dir, err)
	}
	for node := range ast.Preorder(file) {
		if literal, ok := node.(*ast.CompositeLit); ok {
			if table := evaluateTable(info, literal); len(table) >= minTableBytes {
				tables = append(tables, table)
			}
		}
	}
	return tables, nil
}

// evaluateTable returns the memory of an array of numbers whose elements all have an index, or nil for another literal.
func evaluateTable(info *types.Info, literal *ast.CompositeLit) []byte {
	array, ok := info.TypeOf(literal).(*types.Array)
	if !ok {
		return nil
	}
	size := uint64(types.SizesFor("gc", "wasm").Sizeof(array.Elem()))
	table := make([]byte, size*uint64(array.Len()))
	for _, element := range literal.Elts {
		pair, ok := element.(*ast.KeyValueExpr)
		if !ok {
			return nil
		}
		index, _ := constant.Uint64Val(info.Types[pair.Key].Value)
		value, _ := constant.Uint64Val(info.Types[pair.Value].Value)
		copy(table[index*size:][:size], binary.LittleEndian.AppendUint64(nil, value))
	}
	return table
}
