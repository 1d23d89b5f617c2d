// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
export const VERSION = "0.11.0";
