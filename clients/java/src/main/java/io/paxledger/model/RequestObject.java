package io.paxledger.model;

import java.math.BigInteger;
import java.time.temporal.Temporal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A request's body or query, or a part of one. A field is sent only if you set it. Setting it to null sends JSON's null. */
public abstract class RequestObject {
  private final Map<String, Object> fields = new LinkedHashMap<>();

  RequestObject() {
  }

  /** Returns a copy of the fields as JSON values. Amounts are strings, which no parser rounds. */
  public final Map<String, Object> toJson() {
    return new LinkedHashMap<>(fields);
  }

  @Override
  public final String toString() {
    return getClass().getSimpleName() + fields;
  }

  final void set(String name, Object value) {
    fields.put(name, jsonOf(value));
  }

  /** For metadata, whose numbers stay numbers. */
  final void setJson(String name, Object value) {
    fields.put(name, value);
  }

  private static Object jsonOf(Object value) {
    if (value instanceof BigInteger || value instanceof Temporal) {
      return value.toString();
    }
    if (value instanceof RequestObject object) {
      return object.toJson();
    }
    if (value instanceof List<?> list) {
      return list.stream().map(RequestObject::jsonOf).toList();
    }
    if (value instanceof Map<?, ?> map) {
      Map<Object, Object> converted = new LinkedHashMap<>();
      map.forEach((key, one) -> converted.put(key, jsonOf(one)));
      return converted;
    }
    return value;
  }
}
