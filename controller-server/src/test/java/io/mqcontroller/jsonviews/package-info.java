/**
 * Compares the JSON of {@code mqctl} and of the health checks with the golden files. Cases and fixtures are in the resources' {@code
 * json-views}.
 */
@NullMarked
package io.mqcontroller.jsonviews;

import org.jspecify.annotations.NullMarked;
