package io.paxledger;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;
import java.util.function.Function;

/** Reads and writes the API's JSON. Unknown fields are ignored, and no number is rounded. */
final class Json {
  static final ObjectMapper MAPPER = new ObjectMapper()
      .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
      .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
      .registerModule(new SimpleModule()
          .addDeserializer(Instant.class, parsing(Instant::parse))
          .addDeserializer(LocalDate.class, parsing(LocalDate::parse)));
  static final JavaType OBJECT = MAPPER.getTypeFactory().constructMapType(Map.class, String.class, Object.class);
  static final JavaType TREE = type(JsonNode.class);
  private static final int NUMBER_LENGTH_MAX = 400;
  private static final int EXPONENT_LENGTH_MAX = 8;

  private Json() {
  }

  static JavaType type(Class<?> type) {
    return MAPPER.constructType(type);
  }

  /** Returns null if the text is not JSON of that type. */
  static <T> T readOrNull(byte[] text, JavaType type) {
    try {
      return MAPPER.readValue(quoteHugeNumbers(text), type);
    } catch (IOException | DateTimeException e) {
      return null;
    }
  }

  /** Metadata can have numbers that Jackson or BigDecimal reject. They become strings, so that the rest of the page can be read. */
  private static byte[] quoteHugeNumbers(byte[] text) {
    ByteArrayOutputStream quoted = new ByteArrayOutputStream();
    int copied = 0;
    int at = 0;
    while (at < text.length) {
      int begin = at++;
      if (text[begin] == '"') {
        while (at < text.length && text[at] != '"') {
          at += text[at] == '\\' ? 2 : 1;
        }
        at++;
      } else if ("-0123456789".indexOf(text[begin]) >= 0) {
        int exponent = skip(text, at, "0123456789.");
        at = skip(text, exponent, "0123456789eE+-");
        if (at - begin > NUMBER_LENGTH_MAX || at - exponent > EXPONENT_LENGTH_MAX) {
          quoted.write(text, copied, begin - copied);
          quoted.write('"');
          quoted.write(text, begin, at - begin);
          quoted.write('"');
          copied = at;
        }
      }
    }
    if (copied == 0) {
      return text;
    }
    quoted.write(text, copied, text.length - copied);
    return quoted.toByteArray();
  }

  private static int skip(byte[] text, int from, String characters) {
    int at = from;
    while (at < text.length && characters.indexOf(text[at]) >= 0) {
      at++;
    }
    return at;
  }

  static byte[] write(Object value) {
    try {
      return MAPPER.writeValueAsBytes(value);
    } catch (IOException e) {
      throw new IllegalArgumentException("the request cannot be written as JSON: " + e.getMessage(), e);
    }
  }

  private static <T> JsonDeserializer<T> parsing(Function<String, T> parse) {
    return new JsonDeserializer<T>() {
      @Override
      public T deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        return parser.getText().isEmpty() ? null : parse.apply(parser.getText());
      }
    };
  }
}
