/** Tells clients where the broker is: by the name servers, and by the virtual IP or the Kubernetes Service. */
package io.mqcontroller.agent.addresses;
