package main

import (
	dsimEncoding "encoding"
	dsimJSON "encoding/json"
	dsimFmt "fmt"
	dsimMath "math"
	dsimReflect "reflect"
	dsimSort "sort"
	dsimStrconv "strconv"
	dsimStrings "strings"
	dsimUnicode "unicode"
)

// dsimCallback is a function of the tests.
type dsimCallback struct {
	number int
	// isAsync says that it always returns a promise, so that its call can be an effect like any other.
	isAsync bool
}

// dsimSet is a JavaScript set.
type dsimSet []any

// dsimFields are a struct's. They keep the order of its declaration, in which the panel shows them.
type dsimFields []dsimField

type dsimField struct {
	name  string
	value any
}

func (f dsimFields) MarshalJSON() ([]byte, error) {
	text := []byte{'{'}
	for index, field := range f {
		value, err := dsimJSON.Marshal(field.value)
		if err != nil {
			return nil, err
		}
		if index > 0 {
			text = append(text, ',')
		}
		text = append(dsimStrconv.AppendQuote(text, field.name), ':')
		text = append(text, value...)
	}
	return append(text, '}'), nil
}

// dsimTypes are those of the messages that have been sent, and those that main hands to Run, by their kind.
var dsimTypes = map[string]dsimReflect.Type{}

// dsimImplementations are the types that have been stored or sent behind one of the solution's interfaces, by their kind.
var dsimImplementations = map[string]dsimReflect.Type{}

var dsimErrorType = dsimReflect.TypeOf((*error)(nil)).Elem()

// dsimFit converts plain data to its declared type.
func dsimFit(value any, target dsimReflect.Type) dsimReflect.Value {
	result := dsimReflect.New(target).Elem()
	if value == nil {
		return result
	}
	switch target.Kind() {
	case dsimReflect.Interface:
		result.Set(dsimFitInterface(value, target))
	case dsimReflect.Pointer:
		if given := dsimReflect.ValueOf(value); given.Type() == target {
			return given
		}
		if target == dsimReflect.TypeOf(&Store{}) {
			return dsimReflect.ValueOf(&Store{remote: value.(map[string]any)})
		}
		result.Set(dsimReflect.New(target.Elem()))
		result.Elem().Set(dsimFit(value, target.Elem()))
	case dsimReflect.Struct:
		text, isText := value.(string)
		if reader, ok := result.Addr().Interface().(dsimEncoding.TextUnmarshaler); ok && isText {
			if err := reader.UnmarshalText([]byte(text)); err != nil {
				panic(err)
			}
		}
		fields, _ := value.(map[string]any)
		dsimSetFields(result, fields)
	case dsimReflect.Slice, dsimReflect.Array:
		items := dsimListOf(value)
		if target.Kind() == dsimReflect.Slice {
			result.Set(dsimReflect.MakeSlice(target, len(items), len(items)))
		}
		for index, item := range items {
			result.Index(index).Set(dsimFit(item, target.Elem()))
		}
	case dsimReflect.Map:
		result.Set(dsimReflect.MakeMap(target))
		if items, ok := value.(dsimSet); ok {
			for _, item := range items {
				result.SetMapIndex(dsimFit(item, target.Key()), dsimFit(true, target.Elem()))
			}
		}
		fields, _ := value.(map[string]any)
		for name, item := range fields {
			result.SetMapIndex(dsimFitKey(name, target.Key()), dsimFit(item, target.Elem()))
		}
	case dsimReflect.Func:
		result.Set(dsimReflect.MakeFunc(target, func(values []dsimReflect.Value) []dsimReflect.Value {
			return dsimCallBack(value.(dsimCallback), values, target)
		}))
	default:
		given := dsimReflect.ValueOf(value)
		if given.Kind() == dsimReflect.String != (target.Kind() == dsimReflect.String) || !given.CanConvert(target) {
			panic(dsimFmt.Errorf("%v is no %v", value, target))
		}
		return given.Convert(target)
	}
	return result
}

// dsimFitInterface finds a value's own type by its kind.
func dsimFitInterface(value any, target dsimReflect.Type) dsimReflect.Value {
	fields, _ := value.(map[string]any)
	kind := dsimFmt.Sprint(fields["kind"])
	if known := dsimImplementations[kind]; known != nil && target.NumMethod() > 0 && known.Implements(target) {
		return dsimFit(value, known)
	}
	var given dsimReflect.Value
	if known := dsimTypes[kind]; known == nil {
		given = dsimReflect.ValueOf(dsimUntyped(value))
	} else {
		if !known.Implements(target) {
			known = dsimReflect.PointerTo(known)
		}
		given = dsimFit(value, known)
	}
	if !given.Type().Implements(target) {
		dsimGiveUp(dsimFmt.Sprintf("A value doesn't say which kind of %s it is. Use a struct that has it in a field.", target.Name()))
	}
	return given
}

// dsimUntyped makes every number in a value a float64, as encoding/json does in an any. Only a declared type keeps a
// large number exact.
func dsimUntyped(value any) any {
	switch value := value.(type) {
	case int64:
		return float64(value)
	case uint64:
		return float64(value)
	case dsimSet:
		dsimUntyped([]any(value))
	case []any:
		for index, item := range value {
			value[index] = dsimUntyped(item)
		}
	case map[string]any:
		for name, item := range value {
			value[name] = dsimUntyped(item)
		}
	}
	return value
}

// dsimGiveUp ends a conversion that the driver can't make, which is no fault of the solution.
func dsimGiveUp(message string) {
	dsimPresent.did("mistake", map[string]any{"name": "Unsupported", "message": message, "frames": dsimPlaces()})
	panic(message)
}

// dsimFitKey reads the key of a map, which JSON has as text.
func dsimFitKey(name string, target dsimReflect.Type) dsimReflect.Value {
	var key any = name
	if target.Kind() == dsimReflect.String {
		return dsimFit(key, target)
	}
	if whole := dsimWhole(name); whole != nil && target.Kind() != dsimReflect.Interface {
		key = whole
	} else if number, err := dsimStrconv.ParseFloat(name, 64); err == nil {
		key = number
	} else if target.Kind() != dsimReflect.Interface && dsimJSON.Unmarshal([]byte(name), &key) == nil {
		key = dsimRevive(key)
	}
	return dsimFit(key, target)
}

// dsimWhole reads a whole number without rounding it. It returns nil for any other text.
func dsimWhole(text string) any {
	if number, err := dsimStrconv.ParseInt(text, 10, 64); err == nil {
		return number
	}
	if number, err := dsimStrconv.ParseUint(text, 10, 64); err == nil {
		return number
	}
	return nil
}

// dsimSetFields also sets those of embedded structs, as if they were the struct's own.
func dsimSetFields(target dsimReflect.Value, fields map[string]any) {
	for index, field := range dsimLayoutOf(target.Type()) {
		if field.isEmbedded {
			dsimSetFields(target.Field(index), fields)
		} else if item, ok := fields[field.wireName]; ok && field.IsExported() {
			target.Field(index).Set(dsimFit(item, field.Type))
		} else if ok {
			dsimWarn(dsimLost(target.Type(), field.StructField), dsimPlaces())
		}
	}
}

// dsimFieldLayout says how a struct's field travels.
type dsimFieldLayout struct {
	dsimReflect.StructField
	wireName               string
	isEmbedded, omitsEmpty bool
}

var dsimLayouts = map[dsimReflect.Type][]dsimFieldLayout{}

func dsimLayoutOf(kind dsimReflect.Type) []dsimFieldLayout {
	layout, isKnown := dsimLayouts[kind]
	for index := 0; !isKnown && index < kind.NumField(); index++ {
		field := kind.Field(index)
		tag := field.Tag.Get("json")
		isEmbedded := field.Anonymous && field.Type.Kind() == dsimReflect.Struct && tag == ""
		layout = append(layout, dsimFieldLayout{field, dsimNameOf(field), isEmbedded, dsimStrings.HasSuffix(tag, ",omitempty")})
		dsimLayouts[kind] = layout
	}
	return layout
}

// dsimToldPlain refuses a struct that would lose all of its fields on its way, as in encoding/json.
func dsimToldPlain(value any, form dsimForm) any {
	kind := dsimReflect.TypeOf(value)
	for kind != nil && (kind.Kind() == dsimReflect.Pointer || kind.Kind() == dsimReflect.Slice || kind.Kind() == dsimReflect.Map) {
		kind = kind.Elem()
	}
	isHidden := kind != nil && kind.Kind() == dsimReflect.Struct && kind.NumField() > 0 && !(form == dsimKept && dsimIsText(kind))
	for index := 0; isHidden && index < kind.NumField(); index++ {
		isHidden = !kind.Field(index).IsExported() && !kind.Field(index).Anonymous
	}
	if isHidden {
		panic(dsimFmt.Errorf("the fields of %s need names with a capital, or nobody else can read them", kind.Name()))
	}
	if lost := dsimHiddenField(kind); lost != "" {
		dsimWarn(lost, dsimPlaces())
	}
	return form.plain(dsimReflect.ValueOf(value))
}

func dsimListOf(value any) []any {
	if items, ok := value.(dsimSet); ok {
		return items
	}
	items, _ := value.([]any)
	return items
}

// dsimNameOf writes a field's name as the tests do: productName for ProductName, and id for ID.
func dsimNameOf(field dsimReflect.StructField) string {
	if tag, _, _ := dsimStrings.Cut(field.Tag.Get("json"), ","); tag != "" {
		return tag
	}
	letters := []rune(field.Name)
	for index := range letters {
		if index > 0 && index+1 < len(letters) && dsimUnicode.IsLower(letters[index+1]) {
			break
		}
		letters[index] = dsimUnicode.ToLower(letters[index])
	}
	return string(letters)
}

// dsimKindOf tells messages apart: a RequestVote is a "request-vote".
func dsimKindOf(message dsimReflect.Type) string {
	var kind dsimStrings.Builder
	for index, letter := range message.Name() {
		if index > 0 && dsimUnicode.IsUpper(letter) {
			kind.WriteByte('-')
		}
		kind.WriteRune(dsimUnicode.ToLower(letter))
	}
	return kind.String()
}

func dsimTagged(name string, content any) map[string]any {
	return map[string]any{"$": name, "v": content}
}

// dsimForm says who reads a value. What the solution reads back has everything that it takes to restore the value.
type dsimForm bool

const (
	dsimForTests dsimForm = false
	dsimKept     dsimForm = true
)

// dsimLeastInexact is where the whole numbers begin that JSON's readers round.
const dsimLeastInexact = 1 << 53

var dsimTextType = dsimReflect.TypeOf((*dsimEncoding.TextMarshaler)(nil)).Elem()

// dsimIsText says whether a struct of the standard library, such as time.Time, is written as text.
func dsimIsText(kind dsimReflect.Type) bool {
	return kind.Name() != "" && !dsimIsOwn(kind.PkgPath()) && dsimReflect.PointerTo(kind).Implements(dsimTextType)
}

func dsimPlain(value any) any { return dsimForTests.plain(dsimReflect.ValueOf(value)) }

// plain is the reverse of dsimFit.
func (form dsimForm) plain(value dsimReflect.Value) any {
	switch value.Kind() {
	case dsimReflect.Invalid:
		return nil
	case dsimReflect.Interface, dsimReflect.Pointer:
		if value.IsNil() {
			return nil
		}
		data := form.plain(value.Elem())
		if fields, ok := data.(dsimFields); ok && form == dsimKept && value.Kind() == dsimReflect.Interface && value.NumMethod() > 0 {
			return dsimWithImplementation(fields, value.Elem().Type())
		}
		return data
	case dsimReflect.Int, dsimReflect.Int64:
		if number := value.Int(); form == dsimKept && (number >= dsimLeastInexact || number <= -dsimLeastInexact) {
			return dsimTagged("bigint", dsimStrconv.FormatInt(number, 10))
		}
		return value.Interface()
	case dsimReflect.Uint, dsimReflect.Uint64:
		if form == dsimKept && value.Uint() >= dsimLeastInexact {
			return dsimTagged("bigint", dsimStrconv.FormatUint(value.Uint(), 10))
		}
		return value.Interface()
	case dsimReflect.Struct:
		if form == dsimKept && dsimIsText(value.Type()) {
			copied := dsimReflect.New(value.Type())
			copied.Elem().Set(value)
			text, _ := copied.Interface().(dsimEncoding.TextMarshaler).MarshalText()
			return string(text)
		}
		fields := make(dsimFields, 0, value.NumField()+1)
		for index, field := range dsimLayoutOf(value.Type()) {
			if field.isEmbedded {
				embedded, _ := form.plain(value.Field(index)).(dsimFields)
				fields = append(fields, embedded...)
				continue
			}
			isLeftOut := field.omitsEmpty && value.Field(index).IsZero()
			if field.IsExported() && !isLeftOut {
				fields = append(fields, dsimField{field.wireName, form.plain(value.Field(index))})
			}
		}
		return fields
	case dsimReflect.Slice, dsimReflect.Array:
		if fields, ok := value.Interface().(dsimFields); ok {
			return fields
		}
		items := make([]any, value.Len())
		for index := range items {
			items[index] = form.plain(value.Index(index))
		}
		if _, ok := value.Interface().(dsimSet); ok {
			return dsimTagged("set", items)
		}
		return items
	case dsimReflect.Map:
		return form.plainMap(value)
	case dsimReflect.Float32, dsimReflect.Float64:
		if number := value.Float(); dsimMath.IsInf(number, 0) || dsimMath.IsNaN(number) {
			return dsimTagged("number", dsimStrings.Replace(dsimStrconv.FormatFloat(number, 'f', -1, 64), "Inf", "Infinity", 1))
		}
		return value.Interface()
	case dsimReflect.Func, dsimReflect.Chan:
		return dsimTagged("opaque", value.Type().String())
	default:
		return value.Interface()
	}
}

// plainMap makes a set of a map whose values are true or empty, which is how Go writes sets.
func (form dsimForm) plainMap(value dsimReflect.Value) any {
	keys := value.MapKeys()
	dsimSort.Slice(keys, func(a, b int) bool { return dsimFmt.Sprint(keys[a]) < dsimFmt.Sprint(keys[b]) })
	if item := value.Type().Elem(); item.Kind() == dsimReflect.Struct && item.NumField() == 0 {
		items := make([]any, len(keys))
		for index, key := range keys {
			items[index] = form.plain(key)
		}
		return dsimTagged("set", items)
	}
	fields := map[string]any{}
	for _, key := range keys {
		fields[form.keyText(key)] = form.plain(value.MapIndex(key))
	}
	if _, looksTagged := fields["$"]; looksTagged && form == dsimKept {
		return dsimTagged("object", fields)
	}
	return fields
}

// keyText keeps a key that isn't a string as the text of its JSON, from which it can be read back.
func (form dsimForm) keyText(key dsimReflect.Value) string {
	switch {
	case form == dsimForTests || key.Kind() == dsimReflect.Interface || key.Kind() == dsimReflect.Pointer:
		return dsimFmt.Sprint(key)
	case key.Kind() == dsimReflect.String:
		return key.String()
	case key.CanInt():
		return dsimStrconv.FormatInt(key.Int(), 10)
	case key.CanUint():
		return dsimStrconv.FormatUint(key.Uint(), 10)
	}
	text, _ := dsimJSON.Marshal(form.plain(key))
	return string(text)
}

// dsimWithKind adds a struct's kind to its fields, unless it has one of its own.
func dsimWithKind(fields dsimFields, owner dsimReflect.Type) (dsimFields, string) {
	for _, field := range fields {
		if field.name == "kind" && field.value != nil {
			return fields, dsimFmt.Sprint(field.value)
		}
	}
	return append(fields, dsimField{"kind", dsimKindOf(owner)}), dsimKindOf(owner)
}

// dsimWithImplementation notes which of the solution's structs is behind an interface.
func dsimWithImplementation(fields dsimFields, implementation dsimReflect.Type) dsimFields {
	owner := implementation
	if owner.Kind() == dsimReflect.Pointer {
		owner = owner.Elem()
	}
	if !dsimIsOwn(owner.PkgPath()) {
		return fields
	}
	fields, kind := dsimWithKind(fields, owner)
	dsimImplementations[kind] = implementation
	return fields
}
