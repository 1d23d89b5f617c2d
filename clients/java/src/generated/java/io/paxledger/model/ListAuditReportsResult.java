// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Part of a response.
 * @param silent Data centres that did not respond. Their items are missing from the list. May be null.
 */
public record ListAuditReportsResult(
    @JsonProperty("data") List<AuditReportName> data,
    @JsonProperty("silent") List<String> silent) {
}
