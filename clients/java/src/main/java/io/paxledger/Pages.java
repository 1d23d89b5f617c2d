package io.paxledger;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JavaType;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Turns pages into streams that read only as far as they are consumed. */
final class Pages {
  private Pages() {
  }

  record Page<T>(@JsonProperty("data") List<T> data, @JsonProperty("has_more") boolean hasMore, @JsonProperty("next_cursor") String nextCursor) {
  }

  static <T> Stream<T> items(Transport transport, Request request, Class<T> item) {
    JavaType type = Json.MAPPER.getTypeFactory().constructParametricType(Page.class, item);
    return lazily(items -> {
      Page<T> page = Call.run(transport, request, type);
      items.addAll(page.data());
      request.query.put("cursor", page.nextCursor());
      return page.hasMore() && page.nextCursor() != null;
    });
  }

  /** {@code read} adds the next items, and returns whether there may be more. */
  static <T> Stream<T> lazily(Predicate<Deque<T>> read) {
    return StreamSupport.stream(new Spliterators.AbstractSpliterator<T>(Long.MAX_VALUE, Spliterator.ORDERED | Spliterator.NONNULL) {
      private final Deque<T> items = new ArrayDeque<>();
      private boolean hasMore = true;

      @Override
      public boolean tryAdvance(Consumer<? super T> action) {
        while (items.isEmpty() && hasMore) {
          hasMore = read.test(items);
        }
        if (items.isEmpty()) {
          return false;
        }
        action.accept(items.remove());
        return true;
      }
    }, false);
  }
}
