# Printed by swarmplan from cluster.toml: change the spec and print it again.
# A zone for octoDNS: put it into the folder of its YamlProvider as appwrite.example.yaml.
# The provider must support dynamic records. It sees the client's resolver where that sends no
# client subnet. Interval and threshold of the health checks are set for Route 53 alone.
# octoDNS cannot write this zone to Route 53: it needs 113 records of one name, and Route 53 takes 100.
# Each of these countries gets one region, though parts of it are nearer to another: AQ CD CN GL KI MN.
# While all regions of a country are down the provider answers with all addresses inside residency.data.
---
"*":
  - dynamic:
      pools:
        # edge.nyc
        pool-1:
          values:
            - value: "198.51.100.24"
        # edge.nyc, then edge.sgp, then eu.par
        pool-2:
          fallback: pool-16
          values:
            - value: "198.51.100.24"
        # edge.nyc, then edge.sgp, then eu.sto
        pool-3:
          fallback: pool-17
          values:
            - value: "198.51.100.24"
        # edge.nyc, then eu.fra
        pool-4:
          fallback: pool-20
          values:
            - value: "198.51.100.24"
        # edge.nyc, then eu.par
        pool-5:
          fallback: pool-29
          values:
            - value: "198.51.100.24"
        # edge.nyc, then eu.par, then eu.fra
        pool-6:
          fallback: pool-31
          values:
            - value: "198.51.100.24"
        # edge.nyc, then eu.par, then eu.sto
        pool-7:
          fallback: pool-34
          values:
            - value: "198.51.100.24"
        # edge.nyc, then eu.sto
        pool-8:
          fallback: pool-35
          values:
            - value: "198.51.100.24"
        # edge.nyc, then eu.sto, then eu.par
        pool-9:
          fallback: pool-40
          values:
            - value: "198.51.100.24"
        # edge.sgp
        pool-10:
          values:
            - value: "198.51.100.25"
        # edge.sgp, then edge.nyc, then eu.fra
        pool-11:
          fallback: pool-4
          values:
            - value: "198.51.100.25"
        # edge.sgp, then edge.nyc, then eu.par
        pool-12:
          fallback: pool-5
          values:
            - value: "198.51.100.25"
        # edge.sgp, then edge.nyc, then eu.sto
        pool-13:
          fallback: pool-8
          values:
            - value: "198.51.100.25"
        # edge.sgp, then eu.fra, then eu.par
        pool-14:
          fallback: pool-24
          values:
            - value: "198.51.100.25"
        # edge.sgp, then eu.fra, then eu.sto
        pool-15:
          fallback: pool-27
          values:
            - value: "198.51.100.25"
        # edge.sgp, then eu.par
        pool-16:
          fallback: pool-29
          values:
            - value: "198.51.100.25"
        # edge.sgp, then eu.sto
        pool-17:
          fallback: pool-35
          values:
            - value: "198.51.100.25"
        # edge.sgp, then eu.sto, then edge.nyc
        pool-18:
          fallback: pool-36
          values:
            - value: "198.51.100.25"
        # edge.sgp, then eu.sto, then eu.fra
        pool-19:
          fallback: pool-37
          values:
            - value: "198.51.100.25"
        # eu.fra
        pool-20:
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then edge.nyc
        pool-21:
          fallback: pool-1
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then edge.sgp
        pool-22:
          fallback: pool-10
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then edge.sgp, then eu.par
        pool-23:
          fallback: pool-16
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then eu.par
        pool-24:
          fallback: pool-29
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then eu.par, then edge.sgp
        pool-25:
          fallback: pool-30
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then eu.par, then eu.sto
        pool-26:
          fallback: pool-34
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then eu.sto
        pool-27:
          fallback: pool-35
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then eu.sto, then eu.par
        pool-28:
          fallback: pool-40
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.par
        pool-29:
          values:
            - value: "198.51.100.10"
            - value: "198.51.100.14"
        # eu.par, then edge.sgp
        pool-30:
          fallback: pool-10
          values:
            - value: "198.51.100.10"
            - value: "198.51.100.14"
        # eu.par, then eu.fra
        pool-31:
          fallback: pool-20
          values:
            - value: "198.51.100.10"
            - value: "198.51.100.14"
        # eu.par, then eu.fra, then edge.nyc
        pool-32:
          fallback: pool-21
          values:
            - value: "198.51.100.10"
            - value: "198.51.100.14"
        # eu.par, then eu.fra, then eu.sto
        pool-33:
          fallback: pool-27
          values:
            - value: "198.51.100.10"
            - value: "198.51.100.14"
        # eu.par, then eu.sto
        pool-34:
          fallback: pool-35
          values:
            - value: "198.51.100.10"
            - value: "198.51.100.14"
        # eu.sto
        pool-35:
          values:
            - value: "198.51.100.18"
            - value: "198.51.100.21"
        # eu.sto, then edge.nyc
        pool-36:
          fallback: pool-1
          values:
            - value: "198.51.100.18"
            - value: "198.51.100.21"
        # eu.sto, then eu.fra
        pool-37:
          fallback: pool-20
          values:
            - value: "198.51.100.18"
            - value: "198.51.100.21"
        # eu.sto, then eu.fra, then edge.sgp
        pool-38:
          fallback: pool-22
          values:
            - value: "198.51.100.18"
            - value: "198.51.100.21"
        # eu.sto, then eu.fra, then eu.par
        pool-39:
          fallback: pool-24
          values:
            - value: "198.51.100.18"
            - value: "198.51.100.21"
        # eu.sto, then eu.par
        pool-40:
          fallback: pool-29
          values:
            - value: "198.51.100.18"
            - value: "198.51.100.21"
        # eu.sto, then eu.par, then eu.fra
        pool-41:
          fallback: pool-31
          values:
            - value: "198.51.100.18"
            - value: "198.51.100.21"
        # edge.nyc, then eu.par, then eu.fra
        pool-42:
          fallback: pool-31
          values:
            - value: "198.51.100.24"
        # edge.sgp, then edge.nyc, then eu.sto
        pool-43:
          fallback: pool-8
          values:
            - value: "198.51.100.25"
        # edge.sgp, then eu.sto, then eu.fra
        pool-44:
          fallback: pool-37
          values:
            - value: "198.51.100.25"
        # eu.fra, then eu.par, then eu.sto
        pool-45:
          fallback: pool-34
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.par, then eu.fra, then eu.sto
        pool-46:
          fallback: pool-27
          values:
            - value: "198.51.100.10"
            - value: "198.51.100.14"
      rules:
        - geos:
            - OC-PN
          pool: pool-2
        - geos:
            - OC-PF
          pool: pool-3
        - geos:
            - SA-GS
          pool: pool-6
        - geos:
            - NA-CA
            - NA-US
          pool: pool-7
        - geos:
            - NA-GL
          pool: pool-9
        - geos:
            - AN-AQ
          pool: pool-12
        - geos:
            - OC-UM
          pool: pool-13
        - geos:
            - AF-KM
            - AF-LS
            - AF-MG
            - AF-MU
            - AF-MZ
            - AF-RE
            - AF-SZ
            - AN-TF
            - AF-YT
            - AF-ZA
          pool: pool-14
        - geos:
            - AF-SC
          pool: pool-15
        - geos:
            - OC-AU
            - OC-SB
          pool: pool-18
        - geos:
            - AS-CC
            - AS-CX
            - OC-FM
            - OC-GU
            - AS-ID
            - AS-IO
            - OC-MP
            - OC-PG
            - OC-PW
            - AS-TL
          pool: pool-19
        - geos:
            - AF-MW
            - AF-SO
          pool: pool-23
        - geos:
            - AF-BW
            - AF-TZ
            - AF-ZW
          pool: pool-25
        - geos:
            - AF-BI
            - AF-CF
            - AF-DJ
            - AF-EG
            - AF-ER
            - AF-ET
            - AF-KE
            - AF-LY
            - AS-PS
            - AF-RW
            - AF-SD
            - AF-SS
            - AF-TN
            - AF-UG
            - AS-YE
            - AF-ZM
          pool: pool-26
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
            - AS-SY
            - AS-TR
          pool: pool-28
        - geos:
            - AF-CV
          pool: pool-32
        - geos:
            - EU-AD
            - EU-BE
            - EU-ES
            - EU-FR
            - EU-GB
            - EU-GG
            - EU-GI
            - EU-IE
            - EU-IM
            - EU-JE
            - EU-MC
            - EU-PT
          pool: pool-33
        - geos:
            - AS-AF
            - AS-KZ
            - AS-OM
          pool: pool-38
        - geos:
            - AS-AE
            - AS-AM
            - EU-AX
            - AS-AZ
            - EU-BY
            - EU-DK
            - EU-EE
            - EU-FI
            - AS-GE
            - AS-IR
            - AS-KG
            - EU-LT
            - EU-LV
            - EU-NO
            - EU-PL
            - EU-RU
            - EU-SE
            - EU-SJ
            - AS-TJ
            - AS-TM
            - EU-UA
            - AS-UZ
          pool: pool-39
        - geos:
            - EU-FO
            - EU-IS
          pool: pool-41
        - geos:
            - NA
            - SA
          pool: pool-42
        - geos:
            - OC
          pool: pool-43
        - geos:
            - AS
          pool: pool-44
        - geos:
            - EU
          pool: pool-45
        - geos:
            - AF
          pool: pool-46
        - pool: pool-11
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
      - "198.51.100.2"
      - "198.51.100.6"
      - "198.51.100.10"
      - "198.51.100.14"
      - "198.51.100.18"
      - "198.51.100.21"
"*.fra":
  - ttl: 60
    type: A
    values:
      - "198.51.100.2"
      - "198.51.100.6"
"*.functions":
  - dynamic:
      pools:
        # edge.nyc
        pool-1:
          values:
            - value: "198.51.100.24"
        # edge.nyc, then edge.sgp, then eu.par
        pool-2:
          fallback: pool-16
          values:
            - value: "198.51.100.24"
        # edge.nyc, then edge.sgp, then eu.sto
        pool-3:
          fallback: pool-17
          values:
            - value: "198.51.100.24"
        # edge.nyc, then eu.fra
        pool-4:
          fallback: pool-20
          values:
            - value: "198.51.100.24"
        # edge.nyc, then eu.par
        pool-5:
          fallback: pool-29
          values:
            - value: "198.51.100.24"
        # edge.nyc, then eu.par, then eu.fra
        pool-6:
          fallback: pool-31
          values:
            - value: "198.51.100.24"
        # edge.nyc, then eu.par, then eu.sto
        pool-7:
          fallback: pool-34
          values:
            - value: "198.51.100.24"
        # edge.nyc, then eu.sto
        pool-8:
          fallback: pool-35
          values:
            - value: "198.51.100.24"
        # edge.nyc, then eu.sto, then eu.par
        pool-9:
          fallback: pool-40
          values:
            - value: "198.51.100.24"
        # edge.sgp
        pool-10:
          values:
            - value: "198.51.100.25"
        # edge.sgp, then edge.nyc, then eu.fra
        pool-11:
          fallback: pool-4
          values:
            - value: "198.51.100.25"
        # edge.sgp, then edge.nyc, then eu.par
        pool-12:
          fallback: pool-5
          values:
            - value: "198.51.100.25"
        # edge.sgp, then edge.nyc, then eu.sto
        pool-13:
          fallback: pool-8
          values:
            - value: "198.51.100.25"
        # edge.sgp, then eu.fra, then eu.par
        pool-14:
          fallback: pool-24
          values:
            - value: "198.51.100.25"
        # edge.sgp, then eu.fra, then eu.sto
        pool-15:
          fallback: pool-27
          values:
            - value: "198.51.100.25"
        # edge.sgp, then eu.par
        pool-16:
          fallback: pool-29
          values:
            - value: "198.51.100.25"
        # edge.sgp, then eu.sto
        pool-17:
          fallback: pool-35
          values:
            - value: "198.51.100.25"
        # edge.sgp, then eu.sto, then edge.nyc
        pool-18:
          fallback: pool-36
          values:
            - value: "198.51.100.25"
        # edge.sgp, then eu.sto, then eu.fra
        pool-19:
          fallback: pool-37
          values:
            - value: "198.51.100.25"
        # eu.fra
        pool-20:
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then edge.nyc
        pool-21:
          fallback: pool-1
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then edge.sgp
        pool-22:
          fallback: pool-10
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then edge.sgp, then eu.par
        pool-23:
          fallback: pool-16
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then eu.par
        pool-24:
          fallback: pool-29
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then eu.par, then edge.sgp
        pool-25:
          fallback: pool-30
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then eu.par, then eu.sto
        pool-26:
          fallback: pool-34
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then eu.sto
        pool-27:
          fallback: pool-35
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then eu.sto, then eu.par
        pool-28:
          fallback: pool-40
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.par
        pool-29:
          values:
            - value: "198.51.100.10"
            - value: "198.51.100.14"
        # eu.par, then edge.sgp
        pool-30:
          fallback: pool-10
          values:
            - value: "198.51.100.10"
            - value: "198.51.100.14"
        # eu.par, then eu.fra
        pool-31:
          fallback: pool-20
          values:
            - value: "198.51.100.10"
            - value: "198.51.100.14"
        # eu.par, then eu.fra, then edge.nyc
        pool-32:
          fallback: pool-21
          values:
            - value: "198.51.100.10"
            - value: "198.51.100.14"
        # eu.par, then eu.fra, then eu.sto
        pool-33:
          fallback: pool-27
          values:
            - value: "198.51.100.10"
            - value: "198.51.100.14"
        # eu.par, then eu.sto
        pool-34:
          fallback: pool-35
          values:
            - value: "198.51.100.10"
            - value: "198.51.100.14"
        # eu.sto
        pool-35:
          values:
            - value: "198.51.100.18"
            - value: "198.51.100.21"
        # eu.sto, then edge.nyc
        pool-36:
          fallback: pool-1
          values:
            - value: "198.51.100.18"
            - value: "198.51.100.21"
        # eu.sto, then eu.fra
        pool-37:
          fallback: pool-20
          values:
            - value: "198.51.100.18"
            - value: "198.51.100.21"
        # eu.sto, then eu.fra, then edge.sgp
        pool-38:
          fallback: pool-22
          values:
            - value: "198.51.100.18"
            - value: "198.51.100.21"
        # eu.sto, then eu.fra, then eu.par
        pool-39:
          fallback: pool-24
          values:
            - value: "198.51.100.18"
            - value: "198.51.100.21"
        # eu.sto, then eu.par
        pool-40:
          fallback: pool-29
          values:
            - value: "198.51.100.18"
            - value: "198.51.100.21"
        # eu.sto, then eu.par, then eu.fra
        pool-41:
          fallback: pool-31
          values:
            - value: "198.51.100.18"
            - value: "198.51.100.21"
        # edge.nyc, then eu.par, then eu.fra
        pool-42:
          fallback: pool-31
          values:
            - value: "198.51.100.24"
        # edge.sgp, then edge.nyc, then eu.sto
        pool-43:
          fallback: pool-8
          values:
            - value: "198.51.100.25"
        # edge.sgp, then eu.sto, then eu.fra
        pool-44:
          fallback: pool-37
          values:
            - value: "198.51.100.25"
        # eu.fra, then eu.par, then eu.sto
        pool-45:
          fallback: pool-34
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.par, then eu.fra, then eu.sto
        pool-46:
          fallback: pool-27
          values:
            - value: "198.51.100.10"
            - value: "198.51.100.14"
      rules:
        - geos:
            - OC-PN
          pool: pool-2
        - geos:
            - OC-PF
          pool: pool-3
        - geos:
            - SA-GS
          pool: pool-6
        - geos:
            - NA-CA
            - NA-US
          pool: pool-7
        - geos:
            - NA-GL
          pool: pool-9
        - geos:
            - AN-AQ
          pool: pool-12
        - geos:
            - OC-UM
          pool: pool-13
        - geos:
            - AF-KM
            - AF-LS
            - AF-MG
            - AF-MU
            - AF-MZ
            - AF-RE
            - AF-SZ
            - AN-TF
            - AF-YT
            - AF-ZA
          pool: pool-14
        - geos:
            - AF-SC
          pool: pool-15
        - geos:
            - OC-AU
            - OC-SB
          pool: pool-18
        - geos:
            - AS-CC
            - AS-CX
            - OC-FM
            - OC-GU
            - AS-ID
            - AS-IO
            - OC-MP
            - OC-PG
            - OC-PW
            - AS-TL
          pool: pool-19
        - geos:
            - AF-MW
            - AF-SO
          pool: pool-23
        - geos:
            - AF-BW
            - AF-TZ
            - AF-ZW
          pool: pool-25
        - geos:
            - AF-BI
            - AF-CF
            - AF-DJ
            - AF-EG
            - AF-ER
            - AF-ET
            - AF-KE
            - AF-LY
            - AS-PS
            - AF-RW
            - AF-SD
            - AF-SS
            - AF-TN
            - AF-UG
            - AS-YE
            - AF-ZM
          pool: pool-26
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
            - AS-SY
            - AS-TR
          pool: pool-28
        - geos:
            - AF-CV
          pool: pool-32
        - geos:
            - EU-AD
            - EU-BE
            - EU-ES
            - EU-FR
            - EU-GB
            - EU-GG
            - EU-GI
            - EU-IE
            - EU-IM
            - EU-JE
            - EU-MC
            - EU-PT
          pool: pool-33
        - geos:
            - AS-AF
            - AS-KZ
            - AS-OM
          pool: pool-38
        - geos:
            - AS-AE
            - AS-AM
            - EU-AX
            - AS-AZ
            - EU-BY
            - EU-DK
            - EU-EE
            - EU-FI
            - AS-GE
            - AS-IR
            - AS-KG
            - EU-LT
            - EU-LV
            - EU-NO
            - EU-PL
            - EU-RU
            - EU-SE
            - EU-SJ
            - AS-TJ
            - AS-TM
            - EU-UA
            - AS-UZ
          pool: pool-39
        - geos:
            - EU-FO
            - EU-IS
          pool: pool-41
        - geos:
            - NA
            - SA
          pool: pool-42
        - geos:
            - OC
          pool: pool-43
        - geos:
            - AS
          pool: pool-44
        - geos:
            - EU
          pool: pool-45
        - geos:
            - AF
          pool: pool-46
        - pool: pool-11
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
      - "198.51.100.2"
      - "198.51.100.6"
      - "198.51.100.10"
      - "198.51.100.14"
      - "198.51.100.18"
      - "198.51.100.21"
"*.par":
  - ttl: 60
    type: A
    values:
      - "198.51.100.10"
      - "198.51.100.14"
"*.sites":
  - dynamic:
      pools:
        # edge.nyc
        pool-1:
          values:
            - value: "198.51.100.24"
        # edge.nyc, then edge.sgp, then eu.par
        pool-2:
          fallback: pool-16
          values:
            - value: "198.51.100.24"
        # edge.nyc, then edge.sgp, then eu.sto
        pool-3:
          fallback: pool-17
          values:
            - value: "198.51.100.24"
        # edge.nyc, then eu.fra
        pool-4:
          fallback: pool-20
          values:
            - value: "198.51.100.24"
        # edge.nyc, then eu.par
        pool-5:
          fallback: pool-29
          values:
            - value: "198.51.100.24"
        # edge.nyc, then eu.par, then eu.fra
        pool-6:
          fallback: pool-31
          values:
            - value: "198.51.100.24"
        # edge.nyc, then eu.par, then eu.sto
        pool-7:
          fallback: pool-34
          values:
            - value: "198.51.100.24"
        # edge.nyc, then eu.sto
        pool-8:
          fallback: pool-35
          values:
            - value: "198.51.100.24"
        # edge.nyc, then eu.sto, then eu.par
        pool-9:
          fallback: pool-40
          values:
            - value: "198.51.100.24"
        # edge.sgp
        pool-10:
          values:
            - value: "198.51.100.25"
        # edge.sgp, then edge.nyc, then eu.fra
        pool-11:
          fallback: pool-4
          values:
            - value: "198.51.100.25"
        # edge.sgp, then edge.nyc, then eu.par
        pool-12:
          fallback: pool-5
          values:
            - value: "198.51.100.25"
        # edge.sgp, then edge.nyc, then eu.sto
        pool-13:
          fallback: pool-8
          values:
            - value: "198.51.100.25"
        # edge.sgp, then eu.fra, then eu.par
        pool-14:
          fallback: pool-24
          values:
            - value: "198.51.100.25"
        # edge.sgp, then eu.fra, then eu.sto
        pool-15:
          fallback: pool-27
          values:
            - value: "198.51.100.25"
        # edge.sgp, then eu.par
        pool-16:
          fallback: pool-29
          values:
            - value: "198.51.100.25"
        # edge.sgp, then eu.sto
        pool-17:
          fallback: pool-35
          values:
            - value: "198.51.100.25"
        # edge.sgp, then eu.sto, then edge.nyc
        pool-18:
          fallback: pool-36
          values:
            - value: "198.51.100.25"
        # edge.sgp, then eu.sto, then eu.fra
        pool-19:
          fallback: pool-37
          values:
            - value: "198.51.100.25"
        # eu.fra
        pool-20:
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then edge.nyc
        pool-21:
          fallback: pool-1
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then edge.sgp
        pool-22:
          fallback: pool-10
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then edge.sgp, then eu.par
        pool-23:
          fallback: pool-16
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then eu.par
        pool-24:
          fallback: pool-29
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then eu.par, then edge.sgp
        pool-25:
          fallback: pool-30
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then eu.par, then eu.sto
        pool-26:
          fallback: pool-34
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then eu.sto
        pool-27:
          fallback: pool-35
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then eu.sto, then eu.par
        pool-28:
          fallback: pool-40
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.par
        pool-29:
          values:
            - value: "198.51.100.10"
            - value: "198.51.100.14"
        # eu.par, then edge.sgp
        pool-30:
          fallback: pool-10
          values:
            - value: "198.51.100.10"
            - value: "198.51.100.14"
        # eu.par, then eu.fra
        pool-31:
          fallback: pool-20
          values:
            - value: "198.51.100.10"
            - value: "198.51.100.14"
        # eu.par, then eu.fra, then edge.nyc
        pool-32:
          fallback: pool-21
          values:
            - value: "198.51.100.10"
            - value: "198.51.100.14"
        # eu.par, then eu.fra, then eu.sto
        pool-33:
          fallback: pool-27
          values:
            - value: "198.51.100.10"
            - value: "198.51.100.14"
        # eu.par, then eu.sto
        pool-34:
          fallback: pool-35
          values:
            - value: "198.51.100.10"
            - value: "198.51.100.14"
        # eu.sto
        pool-35:
          values:
            - value: "198.51.100.18"
            - value: "198.51.100.21"
        # eu.sto, then edge.nyc
        pool-36:
          fallback: pool-1
          values:
            - value: "198.51.100.18"
            - value: "198.51.100.21"
        # eu.sto, then eu.fra
        pool-37:
          fallback: pool-20
          values:
            - value: "198.51.100.18"
            - value: "198.51.100.21"
        # eu.sto, then eu.fra, then edge.sgp
        pool-38:
          fallback: pool-22
          values:
            - value: "198.51.100.18"
            - value: "198.51.100.21"
        # eu.sto, then eu.fra, then eu.par
        pool-39:
          fallback: pool-24
          values:
            - value: "198.51.100.18"
            - value: "198.51.100.21"
        # eu.sto, then eu.par
        pool-40:
          fallback: pool-29
          values:
            - value: "198.51.100.18"
            - value: "198.51.100.21"
        # eu.sto, then eu.par, then eu.fra
        pool-41:
          fallback: pool-31
          values:
            - value: "198.51.100.18"
            - value: "198.51.100.21"
        # edge.nyc, then eu.par, then eu.fra
        pool-42:
          fallback: pool-31
          values:
            - value: "198.51.100.24"
        # edge.sgp, then edge.nyc, then eu.sto
        pool-43:
          fallback: pool-8
          values:
            - value: "198.51.100.25"
        # edge.sgp, then eu.sto, then eu.fra
        pool-44:
          fallback: pool-37
          values:
            - value: "198.51.100.25"
        # eu.fra, then eu.par, then eu.sto
        pool-45:
          fallback: pool-34
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.par, then eu.fra, then eu.sto
        pool-46:
          fallback: pool-27
          values:
            - value: "198.51.100.10"
            - value: "198.51.100.14"
      rules:
        - geos:
            - OC-PN
          pool: pool-2
        - geos:
            - OC-PF
          pool: pool-3
        - geos:
            - SA-GS
          pool: pool-6
        - geos:
            - NA-CA
            - NA-US
          pool: pool-7
        - geos:
            - NA-GL
          pool: pool-9
        - geos:
            - AN-AQ
          pool: pool-12
        - geos:
            - OC-UM
          pool: pool-13
        - geos:
            - AF-KM
            - AF-LS
            - AF-MG
            - AF-MU
            - AF-MZ
            - AF-RE
            - AF-SZ
            - AN-TF
            - AF-YT
            - AF-ZA
          pool: pool-14
        - geos:
            - AF-SC
          pool: pool-15
        - geos:
            - OC-AU
            - OC-SB
          pool: pool-18
        - geos:
            - AS-CC
            - AS-CX
            - OC-FM
            - OC-GU
            - AS-ID
            - AS-IO
            - OC-MP
            - OC-PG
            - OC-PW
            - AS-TL
          pool: pool-19
        - geos:
            - AF-MW
            - AF-SO
          pool: pool-23
        - geos:
            - AF-BW
            - AF-TZ
            - AF-ZW
          pool: pool-25
        - geos:
            - AF-BI
            - AF-CF
            - AF-DJ
            - AF-EG
            - AF-ER
            - AF-ET
            - AF-KE
            - AF-LY
            - AS-PS
            - AF-RW
            - AF-SD
            - AF-SS
            - AF-TN
            - AF-UG
            - AS-YE
            - AF-ZM
          pool: pool-26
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
            - AS-SY
            - AS-TR
          pool: pool-28
        - geos:
            - AF-CV
          pool: pool-32
        - geos:
            - EU-AD
            - EU-BE
            - EU-ES
            - EU-FR
            - EU-GB
            - EU-GG
            - EU-GI
            - EU-IE
            - EU-IM
            - EU-JE
            - EU-MC
            - EU-PT
          pool: pool-33
        - geos:
            - AS-AF
            - AS-KZ
            - AS-OM
          pool: pool-38
        - geos:
            - AS-AE
            - AS-AM
            - EU-AX
            - AS-AZ
            - EU-BY
            - EU-DK
            - EU-EE
            - EU-FI
            - AS-GE
            - AS-IR
            - AS-KG
            - EU-LT
            - EU-LV
            - EU-NO
            - EU-PL
            - EU-RU
            - EU-SE
            - EU-SJ
            - AS-TJ
            - AS-TM
            - EU-UA
            - AS-UZ
          pool: pool-39
        - geos:
            - EU-FO
            - EU-IS
          pool: pool-41
        - geos:
            - NA
            - SA
          pool: pool-42
        - geos:
            - OC
          pool: pool-43
        - geos:
            - AS
          pool: pool-44
        - geos:
            - EU
          pool: pool-45
        - geos:
            - AF
          pool: pool-46
        - pool: pool-11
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
      - "198.51.100.2"
      - "198.51.100.6"
      - "198.51.100.10"
      - "198.51.100.14"
      - "198.51.100.18"
      - "198.51.100.21"
"*.sto":
  - ttl: 60
    type: A
    values:
      - "198.51.100.18"
      - "198.51.100.21"
api:
  - dynamic:
      pools:
        # edge.nyc
        pool-1:
          values:
            - value: "198.51.100.24"
        # edge.nyc, then edge.sgp, then eu.par
        pool-2:
          fallback: pool-16
          values:
            - value: "198.51.100.24"
        # edge.nyc, then edge.sgp, then eu.sto
        pool-3:
          fallback: pool-17
          values:
            - value: "198.51.100.24"
        # edge.nyc, then eu.fra
        pool-4:
          fallback: pool-20
          values:
            - value: "198.51.100.24"
        # edge.nyc, then eu.par
        pool-5:
          fallback: pool-29
          values:
            - value: "198.51.100.24"
        # edge.nyc, then eu.par, then eu.fra
        pool-6:
          fallback: pool-31
          values:
            - value: "198.51.100.24"
        # edge.nyc, then eu.par, then eu.sto
        pool-7:
          fallback: pool-34
          values:
            - value: "198.51.100.24"
        # edge.nyc, then eu.sto
        pool-8:
          fallback: pool-35
          values:
            - value: "198.51.100.24"
        # edge.nyc, then eu.sto, then eu.par
        pool-9:
          fallback: pool-40
          values:
            - value: "198.51.100.24"
        # edge.sgp
        pool-10:
          values:
            - value: "198.51.100.25"
        # edge.sgp, then edge.nyc, then eu.fra
        pool-11:
          fallback: pool-4
          values:
            - value: "198.51.100.25"
        # edge.sgp, then edge.nyc, then eu.par
        pool-12:
          fallback: pool-5
          values:
            - value: "198.51.100.25"
        # edge.sgp, then edge.nyc, then eu.sto
        pool-13:
          fallback: pool-8
          values:
            - value: "198.51.100.25"
        # edge.sgp, then eu.fra, then eu.par
        pool-14:
          fallback: pool-24
          values:
            - value: "198.51.100.25"
        # edge.sgp, then eu.fra, then eu.sto
        pool-15:
          fallback: pool-27
          values:
            - value: "198.51.100.25"
        # edge.sgp, then eu.par
        pool-16:
          fallback: pool-29
          values:
            - value: "198.51.100.25"
        # edge.sgp, then eu.sto
        pool-17:
          fallback: pool-35
          values:
            - value: "198.51.100.25"
        # edge.sgp, then eu.sto, then edge.nyc
        pool-18:
          fallback: pool-36
          values:
            - value: "198.51.100.25"
        # edge.sgp, then eu.sto, then eu.fra
        pool-19:
          fallback: pool-37
          values:
            - value: "198.51.100.25"
        # eu.fra
        pool-20:
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then edge.nyc
        pool-21:
          fallback: pool-1
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then edge.sgp
        pool-22:
          fallback: pool-10
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then edge.sgp, then eu.par
        pool-23:
          fallback: pool-16
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then eu.par
        pool-24:
          fallback: pool-29
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then eu.par, then edge.sgp
        pool-25:
          fallback: pool-30
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then eu.par, then eu.sto
        pool-26:
          fallback: pool-34
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then eu.sto
        pool-27:
          fallback: pool-35
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.fra, then eu.sto, then eu.par
        pool-28:
          fallback: pool-40
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.par
        pool-29:
          values:
            - value: "198.51.100.10"
            - value: "198.51.100.14"
        # eu.par, then edge.sgp
        pool-30:
          fallback: pool-10
          values:
            - value: "198.51.100.10"
            - value: "198.51.100.14"
        # eu.par, then eu.fra
        pool-31:
          fallback: pool-20
          values:
            - value: "198.51.100.10"
            - value: "198.51.100.14"
        # eu.par, then eu.fra, then edge.nyc
        pool-32:
          fallback: pool-21
          values:
            - value: "198.51.100.10"
            - value: "198.51.100.14"
        # eu.par, then eu.fra, then eu.sto
        pool-33:
          fallback: pool-27
          values:
            - value: "198.51.100.10"
            - value: "198.51.100.14"
        # eu.par, then eu.sto
        pool-34:
          fallback: pool-35
          values:
            - value: "198.51.100.10"
            - value: "198.51.100.14"
        # eu.sto
        pool-35:
          values:
            - value: "198.51.100.18"
            - value: "198.51.100.21"
        # eu.sto, then edge.nyc
        pool-36:
          fallback: pool-1
          values:
            - value: "198.51.100.18"
            - value: "198.51.100.21"
        # eu.sto, then eu.fra
        pool-37:
          fallback: pool-20
          values:
            - value: "198.51.100.18"
            - value: "198.51.100.21"
        # eu.sto, then eu.fra, then edge.sgp
        pool-38:
          fallback: pool-22
          values:
            - value: "198.51.100.18"
            - value: "198.51.100.21"
        # eu.sto, then eu.fra, then eu.par
        pool-39:
          fallback: pool-24
          values:
            - value: "198.51.100.18"
            - value: "198.51.100.21"
        # eu.sto, then eu.par
        pool-40:
          fallback: pool-29
          values:
            - value: "198.51.100.18"
            - value: "198.51.100.21"
        # eu.sto, then eu.par, then eu.fra
        pool-41:
          fallback: pool-31
          values:
            - value: "198.51.100.18"
            - value: "198.51.100.21"
        # edge.nyc, then eu.par, then eu.fra
        pool-42:
          fallback: pool-31
          values:
            - value: "198.51.100.24"
        # edge.sgp, then edge.nyc, then eu.sto
        pool-43:
          fallback: pool-8
          values:
            - value: "198.51.100.25"
        # edge.sgp, then eu.sto, then eu.fra
        pool-44:
          fallback: pool-37
          values:
            - value: "198.51.100.25"
        # eu.fra, then eu.par, then eu.sto
        pool-45:
          fallback: pool-34
          values:
            - value: "198.51.100.2"
            - value: "198.51.100.6"
        # eu.par, then eu.fra, then eu.sto
        pool-46:
          fallback: pool-27
          values:
            - value: "198.51.100.10"
            - value: "198.51.100.14"
      rules:
        - geos:
            - OC-PN
          pool: pool-2
        - geos:
            - OC-PF
          pool: pool-3
        - geos:
            - SA-GS
          pool: pool-6
        - geos:
            - NA-CA
            - NA-US
          pool: pool-7
        - geos:
            - NA-GL
          pool: pool-9
        - geos:
            - AN-AQ
          pool: pool-12
        - geos:
            - OC-UM
          pool: pool-13
        - geos:
            - AF-KM
            - AF-LS
            - AF-MG
            - AF-MU
            - AF-MZ
            - AF-RE
            - AF-SZ
            - AN-TF
            - AF-YT
            - AF-ZA
          pool: pool-14
        - geos:
            - AF-SC
          pool: pool-15
        - geos:
            - OC-AU
            - OC-SB
          pool: pool-18
        - geos:
            - AS-CC
            - AS-CX
            - OC-FM
            - OC-GU
            - AS-ID
            - AS-IO
            - OC-MP
            - OC-PG
            - OC-PW
            - AS-TL
          pool: pool-19
        - geos:
            - AF-MW
            - AF-SO
          pool: pool-23
        - geos:
            - AF-BW
            - AF-TZ
            - AF-ZW
          pool: pool-25
        - geos:
            - AF-BI
            - AF-CF
            - AF-DJ
            - AF-EG
            - AF-ER
            - AF-ET
            - AF-KE
            - AF-LY
            - AS-PS
            - AF-RW
            - AF-SD
            - AF-SS
            - AF-TN
            - AF-UG
            - AS-YE
            - AF-ZM
          pool: pool-26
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
            - AS-SY
            - AS-TR
          pool: pool-28
        - geos:
            - AF-CV
          pool: pool-32
        - geos:
            - EU-AD
            - EU-BE
            - EU-ES
            - EU-FR
            - EU-GB
            - EU-GG
            - EU-GI
            - EU-IE
            - EU-IM
            - EU-JE
            - EU-MC
            - EU-PT
          pool: pool-33
        - geos:
            - AS-AF
            - AS-KZ
            - AS-OM
          pool: pool-38
        - geos:
            - AS-AE
            - AS-AM
            - EU-AX
            - AS-AZ
            - EU-BY
            - EU-DK
            - EU-EE
            - EU-FI
            - AS-GE
            - AS-IR
            - AS-KG
            - EU-LT
            - EU-LV
            - EU-NO
            - EU-PL
            - EU-RU
            - EU-SE
            - EU-SJ
            - AS-TJ
            - AS-TM
            - EU-UA
            - AS-UZ
          pool: pool-39
        - geos:
            - EU-FO
            - EU-IS
          pool: pool-41
        - geos:
            - NA
            - SA
          pool: pool-42
        - geos:
            - OC
          pool: pool-43
        - geos:
            - AS
          pool: pool-44
        - geos:
            - EU
          pool: pool-45
        - geos:
            - AF
          pool: pool-46
        - pool: pool-11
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
      - "198.51.100.2"
      - "198.51.100.6"
      - "198.51.100.10"
      - "198.51.100.14"
      - "198.51.100.18"
      - "198.51.100.21"
