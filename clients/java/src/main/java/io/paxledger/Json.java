package io.paxledger;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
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

  private Json() {
  }

  static JavaType type(Class<?> type) {
    return MAPPER.constructType(type);
  }

  /** Returns null if the text is not JSON of that type. */
  static <T> T readOrNull(byte[] text, JavaType type) {
    try {
      return MAPPER.readValue(text, type);
    } catch (IOException | DateTimeException e) {
      return null;
    }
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
