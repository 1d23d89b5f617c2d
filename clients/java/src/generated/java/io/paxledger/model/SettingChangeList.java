// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Part of a response.
 * @param node The responding node.
 */
public record SettingChangeList(
    @JsonProperty("node") String node,
    @JsonProperty("version") long version,
    @JsonProperty("data") List<SettingChange> data) {
}
