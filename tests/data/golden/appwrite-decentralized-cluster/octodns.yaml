# Printed by swarmplan from cluster.toml: change the spec and print it again.
# A zone for octoDNS: put it into the folder of its YamlProvider as appwrite.example.yaml.
# The provider must support dynamic records. It sees the client's resolver where that sends no
# client subnet. Interval and threshold of the health checks are set for Route 53 alone.
# octoDNS cannot write this zone to Route 53: it needs 107 records of one name, and Route 53 takes 100.
# Each of these countries gets one region, though parts of it are nearer to another: AQ CA CD MX PF.
---
"*.functions":
  - dynamic:
      pools:
        # eu.fra
        pool-1:
          values:
            - value: "198.51.100.1"
            - value: "198.51.100.2"
        # eu.fra, then eu.par
        pool-2:
          fallback: pool-6
          values:
            - value: "198.51.100.1"
            - value: "198.51.100.2"
        # eu.fra, then eu.par, then eu.sto
        pool-3:
          fallback: pool-9
          values:
            - value: "198.51.100.1"
            - value: "198.51.100.2"
        # eu.fra, then eu.sto
        pool-4:
          fallback: pool-11
          values:
            - value: "198.51.100.1"
            - value: "198.51.100.2"
        # eu.fra, then eu.sto, then eu.par
        pool-5:
          fallback: pool-14
          values:
            - value: "198.51.100.1"
            - value: "198.51.100.2"
        # eu.par
        pool-6:
          values:
            - value: "198.51.100.3"
            - value: "198.51.100.4"
        # eu.par, then eu.fra
        pool-7:
          fallback: pool-1
          values:
            - value: "198.51.100.3"
            - value: "198.51.100.4"
        # eu.par, then eu.fra, then eu.sto
        pool-8:
          fallback: pool-4
          values:
            - value: "198.51.100.3"
            - value: "198.51.100.4"
        # eu.par, then eu.sto
        pool-9:
          fallback: pool-11
          values:
            - value: "198.51.100.3"
            - value: "198.51.100.4"
        # eu.par, then eu.sto, then eu.fra
        pool-10:
          fallback: pool-12
          values:
            - value: "198.51.100.3"
            - value: "198.51.100.4"
        # eu.sto
        pool-11:
          values:
            - value: "198.51.100.5"
            - value: "198.51.100.6"
        # eu.sto, then eu.fra
        pool-12:
          fallback: pool-1
          values:
            - value: "198.51.100.5"
            - value: "198.51.100.6"
        # eu.sto, then eu.fra, then eu.par
        pool-13:
          fallback: pool-2
          values:
            - value: "198.51.100.5"
            - value: "198.51.100.6"
        # eu.sto, then eu.par
        pool-14:
          fallback: pool-6
          values:
            - value: "198.51.100.5"
            - value: "198.51.100.6"
        # eu.sto, then eu.par, then eu.fra
        pool-15:
          fallback: pool-7
          values:
            - value: "198.51.100.5"
            - value: "198.51.100.6"
        # eu.sto, then eu.fra, then eu.par
        pool-16:
          fallback: pool-2
          values:
            - value: "198.51.100.5"
            - value: "198.51.100.6"
        # eu.sto, then eu.par, then eu.fra
        pool-17:
          fallback: pool-7
          values:
            - value: "198.51.100.5"
            - value: "198.51.100.6"
        # eu.fra, then eu.par, then eu.sto
        pool-18:
          fallback: pool-9
          values:
            - value: "198.51.100.1"
            - value: "198.51.100.2"
        # eu.par, then eu.fra, then eu.sto
        pool-19:
          fallback: pool-4
          values:
            - value: "198.51.100.3"
            - value: "198.51.100.4"
        # eu.sto, then eu.fra, then eu.par
        pool-20:
          fallback: pool-2
          values:
            - value: "198.51.100.5"
            - value: "198.51.100.6"
      rules:
        - geos:
            - NA-US-AK
            - NA-US-HI
          pool: pool-16
        - geos:
            - NA-US-AZ
            - NA-US-CA
            - NA-US-CO
            - NA-US-ID
            - NA-US-MT
            - NA-US-ND
            - NA-US-NV
            - NA-US-OR
            - NA-US-UT
            - NA-US-WA
            - NA-US-WY
          pool: pool-17
        - geos:
            - AF-BI
            - AF-BW
            - AF-CF
            - AF-DJ
            - AF-EG
            - AF-ER
            - AF-ET
            - AF-KE
            - AF-KM
            - AF-LS
            - AF-LY
            - AF-MG
            - AF-MU
            - AF-MW
            - AF-MZ
            - AS-PS
            - AF-RE
            - AF-RW
            - AF-SD
            - AF-SO
            - AF-SS
            - AF-SZ
            - AN-TF
            - AF-TN
            - AF-TZ
            - AF-UG
            - AS-YE
            - AF-YT
            - AF-ZA
            - AF-ZM
            - AF-ZW
          pool: pool-3
        - geos:
            - AS-BH
            - AS-CY
            - EU-DE
            - AS-IL
            - AS-IQ
            - AS-JO
            - AS-KW
            - AS-LB
            - EU-MD
            - AS-QA
            - EU-RO
            - AS-SA
            - AF-SC
            - AS-SY
            - AS-TR
          pool: pool-5
        - geos:
            - EU-AD
            - AN-AQ
            - EU-BE
            - EU-ES
            - EU-FR
            - EU-GB
            - EU-GG
            - EU-GI
            - SA-GS
            - EU-IE
            - EU-IM
            - EU-JE
            - EU-MC
            - EU-PT
          pool: pool-8
        - geos:
            - NA-CA
            - OC-PN
            - NA-US
          pool: pool-10
        - geos:
            - AS-AM
            - EU-AX
            - AS-AZ
            - EU-BY
            - EU-DK
            - EU-EE
            - EU-FI
            - AS-GE
            - AS-IO
            - AS-KZ
            - EU-LT
            - EU-LV
            - EU-NO
            - EU-PL
            - EU-RU
            - EU-SE
            - EU-SJ
            - EU-UA
            - OC-UM
          pool: pool-13
        - geos:
            - OC-CK
            - EU-FO
            - NA-GL
            - EU-IS
            - OC-PF
          pool: pool-15
        - geos:
            - EU
          pool: pool-18
        - geos:
            - AF
            - NA
            - SA
          pool: pool-19
        - geos:
            - AS
            - OC
          pool: pool-20
        - pool: pool-10
    octodns:
      healthcheck:
        host: appwrite.example
        path: /v1/health/version
        port: 443
        protocol: HTTPS
      route53:
        healthcheck:
          failure_threshold: 3
          request_interval: 10
    ttl: 60
    type: A
    values:
      - "198.51.100.1"
      - "198.51.100.2"
      - "198.51.100.3"
      - "198.51.100.4"
      - "198.51.100.5"
      - "198.51.100.6"
"*.sites":
  - dynamic:
      pools:
        # eu.fra
        pool-1:
          values:
            - value: "198.51.100.1"
            - value: "198.51.100.2"
        # eu.fra, then eu.par
        pool-2:
          fallback: pool-6
          values:
            - value: "198.51.100.1"
            - value: "198.51.100.2"
        # eu.fra, then eu.par, then eu.sto
        pool-3:
          fallback: pool-9
          values:
            - value: "198.51.100.1"
            - value: "198.51.100.2"
        # eu.fra, then eu.sto
        pool-4:
          fallback: pool-11
          values:
            - value: "198.51.100.1"
            - value: "198.51.100.2"
        # eu.fra, then eu.sto, then eu.par
        pool-5:
          fallback: pool-14
          values:
            - value: "198.51.100.1"
            - value: "198.51.100.2"
        # eu.par
        pool-6:
          values:
            - value: "198.51.100.3"
            - value: "198.51.100.4"
        # eu.par, then eu.fra
        pool-7:
          fallback: pool-1
          values:
            - value: "198.51.100.3"
            - value: "198.51.100.4"
        # eu.par, then eu.fra, then eu.sto
        pool-8:
          fallback: pool-4
          values:
            - value: "198.51.100.3"
            - value: "198.51.100.4"
        # eu.par, then eu.sto
        pool-9:
          fallback: pool-11
          values:
            - value: "198.51.100.3"
            - value: "198.51.100.4"
        # eu.par, then eu.sto, then eu.fra
        pool-10:
          fallback: pool-12
          values:
            - value: "198.51.100.3"
            - value: "198.51.100.4"
        # eu.sto
        pool-11:
          values:
            - value: "198.51.100.5"
            - value: "198.51.100.6"
        # eu.sto, then eu.fra
        pool-12:
          fallback: pool-1
          values:
            - value: "198.51.100.5"
            - value: "198.51.100.6"
        # eu.sto, then eu.fra, then eu.par
        pool-13:
          fallback: pool-2
          values:
            - value: "198.51.100.5"
            - value: "198.51.100.6"
        # eu.sto, then eu.par
        pool-14:
          fallback: pool-6
          values:
            - value: "198.51.100.5"
            - value: "198.51.100.6"
        # eu.sto, then eu.par, then eu.fra
        pool-15:
          fallback: pool-7
          values:
            - value: "198.51.100.5"
            - value: "198.51.100.6"
        # eu.sto, then eu.fra, then eu.par
        pool-16:
          fallback: pool-2
          values:
            - value: "198.51.100.5"
            - value: "198.51.100.6"
        # eu.sto, then eu.par, then eu.fra
        pool-17:
          fallback: pool-7
          values:
            - value: "198.51.100.5"
            - value: "198.51.100.6"
        # eu.fra, then eu.par, then eu.sto
        pool-18:
          fallback: pool-9
          values:
            - value: "198.51.100.1"
            - value: "198.51.100.2"
        # eu.par, then eu.fra, then eu.sto
        pool-19:
          fallback: pool-4
          values:
            - value: "198.51.100.3"
            - value: "198.51.100.4"
        # eu.sto, then eu.fra, then eu.par
        pool-20:
          fallback: pool-2
          values:
            - value: "198.51.100.5"
            - value: "198.51.100.6"
      rules:
        - geos:
            - NA-US-AK
            - NA-US-HI
          pool: pool-16
        - geos:
            - NA-US-AZ
            - NA-US-CA
            - NA-US-CO
            - NA-US-ID
            - NA-US-MT
            - NA-US-ND
            - NA-US-NV
            - NA-US-OR
            - NA-US-UT
            - NA-US-WA
            - NA-US-WY
          pool: pool-17
        - geos:
            - AF-BI
            - AF-BW
            - AF-CF
            - AF-DJ
            - AF-EG
            - AF-ER
            - AF-ET
            - AF-KE
            - AF-KM
            - AF-LS
            - AF-LY
            - AF-MG
            - AF-MU
            - AF-MW
            - AF-MZ
            - AS-PS
            - AF-RE
            - AF-RW
            - AF-SD
            - AF-SO
            - AF-SS
            - AF-SZ
            - AN-TF
            - AF-TN
            - AF-TZ
            - AF-UG
            - AS-YE
            - AF-YT
            - AF-ZA
            - AF-ZM
            - AF-ZW
          pool: pool-3
        - geos:
            - AS-BH
            - AS-CY
            - EU-DE
            - AS-IL
            - AS-IQ
            - AS-JO
            - AS-KW
            - AS-LB
            - EU-MD
            - AS-QA
            - EU-RO
            - AS-SA
            - AF-SC
            - AS-SY
            - AS-TR
          pool: pool-5
        - geos:
            - EU-AD
            - AN-AQ
            - EU-BE
            - EU-ES
            - EU-FR
            - EU-GB
            - EU-GG
            - EU-GI
            - SA-GS
            - EU-IE
            - EU-IM
            - EU-JE
            - EU-MC
            - EU-PT
          pool: pool-8
        - geos:
            - NA-CA
            - OC-PN
            - NA-US
          pool: pool-10
        - geos:
            - AS-AM
            - EU-AX
            - AS-AZ
            - EU-BY
            - EU-DK
            - EU-EE
            - EU-FI
            - AS-GE
            - AS-IO
            - AS-KZ
            - EU-LT
            - EU-LV
            - EU-NO
            - EU-PL
            - EU-RU
            - EU-SE
            - EU-SJ
            - EU-UA
            - OC-UM
          pool: pool-13
        - geos:
            - OC-CK
            - EU-FO
            - NA-GL
            - EU-IS
            - OC-PF
          pool: pool-15
        - geos:
            - EU
          pool: pool-18
        - geos:
            - AF
            - NA
            - SA
          pool: pool-19
        - geos:
            - AS
            - OC
          pool: pool-20
        - pool: pool-10
    octodns:
      healthcheck:
        host: appwrite.example
        path: /v1/health/version
        port: 443
        protocol: HTTPS
      route53:
        healthcheck:
          failure_threshold: 3
          request_interval: 10
    ttl: 60
    type: A
    values:
      - "198.51.100.1"
      - "198.51.100.2"
      - "198.51.100.3"
      - "198.51.100.4"
      - "198.51.100.5"
      - "198.51.100.6"
api:
  - dynamic:
      pools:
        # eu.fra
        pool-1:
          values:
            - value: "198.51.100.1"
            - value: "198.51.100.2"
        # eu.fra, then eu.par
        pool-2:
          fallback: pool-6
          values:
            - value: "198.51.100.1"
            - value: "198.51.100.2"
        # eu.fra, then eu.par, then eu.sto
        pool-3:
          fallback: pool-9
          values:
            - value: "198.51.100.1"
            - value: "198.51.100.2"
        # eu.fra, then eu.sto
        pool-4:
          fallback: pool-11
          values:
            - value: "198.51.100.1"
            - value: "198.51.100.2"
        # eu.fra, then eu.sto, then eu.par
        pool-5:
          fallback: pool-14
          values:
            - value: "198.51.100.1"
            - value: "198.51.100.2"
        # eu.par
        pool-6:
          values:
            - value: "198.51.100.3"
            - value: "198.51.100.4"
        # eu.par, then eu.fra
        pool-7:
          fallback: pool-1
          values:
            - value: "198.51.100.3"
            - value: "198.51.100.4"
        # eu.par, then eu.fra, then eu.sto
        pool-8:
          fallback: pool-4
          values:
            - value: "198.51.100.3"
            - value: "198.51.100.4"
        # eu.par, then eu.sto
        pool-9:
          fallback: pool-11
          values:
            - value: "198.51.100.3"
            - value: "198.51.100.4"
        # eu.par, then eu.sto, then eu.fra
        pool-10:
          fallback: pool-12
          values:
            - value: "198.51.100.3"
            - value: "198.51.100.4"
        # eu.sto
        pool-11:
          values:
            - value: "198.51.100.5"
            - value: "198.51.100.6"
        # eu.sto, then eu.fra
        pool-12:
          fallback: pool-1
          values:
            - value: "198.51.100.5"
            - value: "198.51.100.6"
        # eu.sto, then eu.fra, then eu.par
        pool-13:
          fallback: pool-2
          values:
            - value: "198.51.100.5"
            - value: "198.51.100.6"
        # eu.sto, then eu.par
        pool-14:
          fallback: pool-6
          values:
            - value: "198.51.100.5"
            - value: "198.51.100.6"
        # eu.sto, then eu.par, then eu.fra
        pool-15:
          fallback: pool-7
          values:
            - value: "198.51.100.5"
            - value: "198.51.100.6"
        # eu.sto, then eu.fra, then eu.par
        pool-16:
          fallback: pool-2
          values:
            - value: "198.51.100.5"
            - value: "198.51.100.6"
        # eu.sto, then eu.par, then eu.fra
        pool-17:
          fallback: pool-7
          values:
            - value: "198.51.100.5"
            - value: "198.51.100.6"
        # eu.fra, then eu.par, then eu.sto
        pool-18:
          fallback: pool-9
          values:
            - value: "198.51.100.1"
            - value: "198.51.100.2"
        # eu.par, then eu.fra, then eu.sto
        pool-19:
          fallback: pool-4
          values:
            - value: "198.51.100.3"
            - value: "198.51.100.4"
        # eu.sto, then eu.fra, then eu.par
        pool-20:
          fallback: pool-2
          values:
            - value: "198.51.100.5"
            - value: "198.51.100.6"
      rules:
        - geos:
            - NA-US-AK
            - NA-US-HI
          pool: pool-16
        - geos:
            - NA-US-AZ
            - NA-US-CA
            - NA-US-CO
            - NA-US-ID
            - NA-US-MT
            - NA-US-ND
            - NA-US-NV
            - NA-US-OR
            - NA-US-UT
            - NA-US-WA
            - NA-US-WY
          pool: pool-17
        - geos:
            - AF-BI
            - AF-BW
            - AF-CF
            - AF-DJ
            - AF-EG
            - AF-ER
            - AF-ET
            - AF-KE
            - AF-KM
            - AF-LS
            - AF-LY
            - AF-MG
            - AF-MU
            - AF-MW
            - AF-MZ
            - AS-PS
            - AF-RE
            - AF-RW
            - AF-SD
            - AF-SO
            - AF-SS
            - AF-SZ
            - AN-TF
            - AF-TN
            - AF-TZ
            - AF-UG
            - AS-YE
            - AF-YT
            - AF-ZA
            - AF-ZM
            - AF-ZW
          pool: pool-3
        - geos:
            - AS-BH
            - AS-CY
            - EU-DE
            - AS-IL
            - AS-IQ
            - AS-JO
            - AS-KW
            - AS-LB
            - EU-MD
            - AS-QA
            - EU-RO
            - AS-SA
            - AF-SC
            - AS-SY
            - AS-TR
          pool: pool-5
        - geos:
            - EU-AD
            - AN-AQ
            - EU-BE
            - EU-ES
            - EU-FR
            - EU-GB
            - EU-GG
            - EU-GI
            - SA-GS
            - EU-IE
            - EU-IM
            - EU-JE
            - EU-MC
            - EU-PT
          pool: pool-8
        - geos:
            - NA-CA
            - OC-PN
            - NA-US
          pool: pool-10
        - geos:
            - AS-AM
            - EU-AX
            - AS-AZ
            - EU-BY
            - EU-DK
            - EU-EE
            - EU-FI
            - AS-GE
            - AS-IO
            - AS-KZ
            - EU-LT
            - EU-LV
            - EU-NO
            - EU-PL
            - EU-RU
            - EU-SE
            - EU-SJ
            - EU-UA
            - OC-UM
          pool: pool-13
        - geos:
            - OC-CK
            - EU-FO
            - NA-GL
            - EU-IS
            - OC-PF
          pool: pool-15
        - geos:
            - EU
          pool: pool-18
        - geos:
            - AF
            - NA
            - SA
          pool: pool-19
        - geos:
            - AS
            - OC
          pool: pool-20
        - pool: pool-10
    octodns:
      healthcheck:
        host: api.appwrite.example
        path: /v1/health/version
        port: 443
        protocol: HTTPS
      route53:
        healthcheck:
          failure_threshold: 3
          request_interval: 10
    ttl: 60
    type: A
    values:
      - "198.51.100.1"
      - "198.51.100.2"
      - "198.51.100.3"
      - "198.51.100.4"
      - "198.51.100.5"
      - "198.51.100.6"
