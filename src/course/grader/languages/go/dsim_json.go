package main

// Reads and writes the JSON of the protocol. It gives the same results as encoding/json, which is several times slower
// for plain data, and so gets only the rare cases.

import (
	dsimJSON "encoding/json"
	dsimMath "math"
	dsimSort "sort"
	dsimStrconv "strconv"
	dsimStrings "strings"
)

// dsimParse reads compact, valid JSON, as the grader and this driver write it.
func dsimParse(text string) any {
	reader := dsimReader{text: text}
	return reader.value()
}

type dsimReader struct {
	text string
	at   int
}

func (r *dsimReader) value() any {
	switch r.text[r.at] {
	case '{':
		fields := map[string]any{}
		for r.hasMore('}') {
			name := r.quoted()
			r.at++
			fields[name] = r.value()
		}
		return fields
	case '[':
		items := []any{}
		for r.hasMore(']') {
			items = append(items, r.value())
		}
		return items
	case '"':
		return r.quoted()
	}
	start := r.at
	for r.at < len(r.text) && r.text[r.at] != ',' && r.text[r.at] != '}' && r.text[r.at] != ']' {
		r.at++
	}
	switch word := r.text[start:r.at]; word {
	case "null":
		return nil
	case "true", "false":
		return word == "true"
	default:
		number, _ := dsimStrconv.ParseFloat(word, 64)
		return number
	}
}

// hasMore skips an opening bracket or a comma. It returns false, and skips the closing bracket, if no item follows.
func (r *dsimReader) hasMore(closing byte) bool {
	if r.text[r.at] != closing {
		r.at++
	}
	if r.text[r.at] != closing {
		return true
	}
	r.at++
	return false
}

func (r *dsimReader) quoted() string {
	start := r.at
	hasQuotes, hasOthers := false, false
	for r.at++; r.text[r.at] != '"'; r.at++ {
		if r.text[r.at] == '\\' {
			r.at++
			hasQuotes = true
			hasOthers = hasOthers || r.text[r.at] != '"'
		}
	}
	r.at++
	text := r.text[start+1 : r.at-1]
	if hasOthers {
		var decoded string
		if err := dsimJSON.Unmarshal([]byte(r.text[start:r.at]), &decoded); err != nil {
			panic(err)
		}
		return decoded
	}
	if hasQuotes {
		return dsimStrings.ReplaceAll(text, `\"`, `"`)
	}
	return text
}

// dsimAppend appends the JSON of plain data.
func dsimAppend(out []byte, value any) []byte {
	switch value := value.(type) {
	case nil:
		return append(out, "null"...)
	case bool:
		return dsimStrconv.AppendBool(out, value)
	case int:
		return dsimStrconv.AppendInt(out, int64(value), 10)
	case dsimCallback:
		return dsimStrconv.AppendInt(out, int64(value.number), 10)
	case float64:
		if size := dsimMath.Abs(value); size == 0 || (size >= 1e-6 && size < 1e21) {
			return dsimStrconv.AppendFloat(out, value, 'f', -1, 64)
		}
	case string:
		return dsimAppendText(out, value)
	case []any:
		out = append(out, '[')
		for index, item := range value {
			if index > 0 {
				out = append(out, ',')
			}
			out = dsimAppend(out, item)
		}
		return append(out, ']')
	case dsimFields:
		out = append(out, '{')
		for index, field := range value {
			out = dsimAppendField(out, index, field.name, field.value)
		}
		return append(out, '}')
	case map[string]any:
		names := make([]string, 0, len(value))
		for name := range value {
			names = append(names, name)
		}
		dsimSort.Strings(names)
		out = append(out, '{')
		for index, name := range names {
			out = dsimAppendField(out, index, name, value[name])
		}
		return append(out, '}')
	}
	return dsimAppendRare(out, value)
}

func dsimAppendField(out []byte, index int, name string, value any) []byte {
	if index > 0 {
		out = append(out, ',')
	}
	return dsimAppend(append(dsimAppendText(out, name), ':'), value)
}

func dsimAppendText(out []byte, text string) []byte {
	start := len(out)
	out = append(out, '"')
	for index := 0; index < len(text); index++ {
		switch letter := text[index]; {
		case letter == '"' || letter == '\\':
			out = append(out, '\\', letter)
		case letter < ' ' || letter > '~' || letter == '<' || letter == '>' || letter == '&':
			return dsimAppendRare(out[:start], text)
		default:
			out = append(out, letter)
		}
	}
	return append(out, '"')
}

func dsimAppendRare(out []byte, value any) []byte {
	text, err := dsimJSON.Marshal(value)
	if err != nil {
		panic(err)
	}
	return append(out, text...)
}
