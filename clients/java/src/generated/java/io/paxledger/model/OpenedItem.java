// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Part of a response.
 * @param id May be null.
 * @param status One of: opened, exists, refused, invalid, in_doubt, aborted.
 * @param detail With the code <code>class_requirement_not_met</code>, the settings that the class requires. May be null.
 * @param code A stable error code for programs. The HTTP status gives its category: 400 is an invalid request, 401 and 403
 * concern the credential, 404 is a missing resource, 409 is a conflict, and 422 is a decline. 429 and 503 are temporary: if
 * <code>retryable</code> is true, the attempt had no effect. See <code>docs/reference/errors.md</code>. May be null.
 * @param retryable May be null.
 * @param errors May be null.
 */
public record OpenedItem(
    @JsonProperty("id") String id,
    @JsonProperty("status") String status,
    @JsonProperty("detail") String detail,
    @JsonProperty("code") String code,
    @JsonProperty("retryable") Boolean retryable,
    @JsonProperty("errors") List<FieldError> errors) {
  /** Leaves the newer fields null. */
  public OpenedItem(
      String id,
      String status,
      String code,
      Boolean retryable,
      List<FieldError> errors) {
    this(id, status, null, code, retryable, errors);
  }
}
