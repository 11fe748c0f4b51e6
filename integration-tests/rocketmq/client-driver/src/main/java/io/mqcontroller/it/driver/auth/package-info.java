/** Authenticates the clients. */
package io.mqcontroller.it.driver.auth;
